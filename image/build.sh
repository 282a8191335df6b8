#!/usr/bin/env bash
# Builds the image from target/dist as an OCI archive, target/image/metallb-java-VERSION.tar, with its SBOM next to it.
#
# Usage: image/build.sh [--reproducible | --context | --components]
#   --reproducible  builds everything except the AOT caches twice and compares the results
#   --context       builds no image; only prepares target/image/context for docker or podman
#   --components    builds no image; installs its contents in target/image/installed/components for the lab
#
# Environment:
#   IMAGE      image name; default: localhost/metallb-java:VERSION
#   BASE       base image, such as docker.io/library/debian:bookworm-slim; default: built by base.sh (needs root)
#   PROCESSOR  CPU architecture; default: the host's. amd64 and arm64 can be cross-built, in target/image-PROCESSOR
#   TRAINING   minimal shortens the AOT training, so that it works with the jars of the previous release
#
# See docs/development/image.md.
set -euo pipefail
shopt -s inherit_errexit
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. image/common.sh
architecture=${PROCESSOR:-$host}
kernel_name "$architecture" >/dev/null
work=$PWD/target/image
if [ "$architecture" != "$host" ]; then
  [[ $architecture =~ ^(amd64|arm64)$ ]] \
    || { log "PROCESSOR=$architecture cannot be cross-built: build it on a $architecture machine"; exit 2; }
  [ -z "${BASE:-}" ] || { log "BASE=$BASE cannot be used to cross-build for $architecture: unset BASE"; exit 2; }
  work=$work-$architecture
fi
context=$work/context
archive=$work/metallb-java-$version.tar
. image/emulation.sh
. image/training.sh

# Extracts JNA's native library, because the root file system is read-only, and drops those for other platforms.
unpack_jna() { # unpack_jna DIRECTORY
  local jar classes=$work/jna
  jar=$(echo "$1"/jna-[0-9]*.jar)
  unzip -qj "$jar" "com/sun/jna/$(jna_platform)/libjnidispatch.so" -d "$1/native"
  rm -rf "$classes"
  unzip -q "$jar" -x 'com/sun/jna/*-*/*' -d "$classes"
  (cd "$classes" && find . -type f ! -name MANIFEST.MF -printf '%P\n' | LC_ALL=C sort >../jna.list \
    && "$jdk/bin/jar" --create --file "$jar" --manifest META-INF/MANIFEST.MF \
      --date "$(date -u -d "@$SOURCE_DATE_EPOCH" +%FT%TZ)" @../jna.list)
  rm -rf "$classes" "$work/jna.list"
}

# Creates the directories that the Containerfile copies, except for the AOT caches: java, libraries and components.
make_context() { # make_context DIRECTORY
  local libraries=$1/libraries home=$1/components/opt/metallb package='' module_check
  rm -rf "$1"
  mkdir -p "$libraries/native" "$home/bin" "$home/lib"
  [ "$architecture" = "$host" ] || package=$(download_jdk "$architecture")
  image/modules.sh "$jdk" target/dist/controller/lib target/dist/speaker/lib &
  module_check=$!
  image/runtime.sh "$jdk" "$1/java" "$package"
  cp target/dist/controller/lib/*.jar "$libraries"
  cp target/dist/speaker/lib/*.jar "$libraries" # shared libraries have the same version, set by the parent pom
  mv "$libraries"/metallb-*.jar "$home/lib"
  cp target/dist/controller/bin/* "$home/bin"
  cp target/dist/speaker/bin/metallb-speaker image/heap-dump "$home/bin"
  cp image/controller image/speaker "$1/components"
  add_licenses "$home/legal" "$libraries"
  unpack_jna "$libraries"
  chmod -R u=rwX,go=rX "$1"
  find "$1" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
  wait $module_check
}

# Lays out the files as in the image, and links components/COMPONENT to them, which is the layout that the lab expects.
install_components() { # install_components DIRECTORY
  rm -rf "$1"
  mkdir -p "$1/opt/metallb"
  cp -al "$context/java" "$1/opt/metallb/java"
  cp -al "$context/libraries" "$1/opt/metallb/lib"
  cp -al "$context/components/." "$1"
  mkdir "$1/opt/metallb/aot" "$1/components"
  ln -s ../opt/metallb "$1/components/controller"
  ln -s ../opt/metallb "$1/components/speaker"
  [ "$architecture" = "$host" ] || emulate_java "$architecture" "$1/opt/metallb" "$work/base.tar"
}

# Adds the AOT caches to the context. They are reused until the runtime, a jar or a start script changes.
add_caches() {
  local key caches
  key=$(cd "$context" && find java libraries components -type f | LC_ALL=C sort | xargs sha256sum | sha256sum)
  caches=$work/aot-${key:0:16}-${TRAINING:-any}
  if [ ! -d "$caches" ]; then
    rm -rf "$work"/aot-*
    install_components "$work/installed"
    train "$work/installed/components"
    mv "$work/installed/opt/metallb/aot" "$caches"
    rm -rf "$work/installed"
  fi
  mkdir "$context/aot"
  cp "$caches"/*.aot "$context/aot"
  find "$context/aot" -exec touch -d "@$SOURCE_DATE_EPOCH" {} +
}

log "linking the Java runtime for $architecture"
make_context "$context"
if [ "${1:-}" = --reproducible ]; then
  make_context "$context.again"
  diff -r "$context" "$context.again" >&2 || { log "the two builds differ"; exit 1; }
  rm -rf "$context.again"
  log "the two builds are identical"
  exit
fi
[ "$architecture" = "$host" ] || make_base_files # the emulated training run needs its libraries
add_caches
[ "${1:-}" != --context ] || exit 0
if [ "${1:-}" = --components ]; then
  install_components "$work/installed"
  cp -al "$context/aot/." "$work/installed/opt/metallb/aot"
  exit
fi
if ! command -v buildah >/dev/null; then
  log "buildah is not installed. Install it, or build the prepared context with docker or podman:"
  log "  docker build -t $image -f image/Containerfile $context"
  exit 2
fi
build_archive
image/contents.sh "$archive" >"$work/contents.md"
write_sbom "$context/java"
log "$archive: $(($(stat -c %s "$archive") / 1000000)) MB"
