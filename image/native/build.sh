#!/usr/bin/env bash
# Builds the native image from target/dist/image as an OCI archive, target/native/metallb-java-VERSION.tar. It compiles
# the binary unless that is up to date, and fails unless the result passes a check on loopback.
#
# Usage: image/native/build.sh [--components | --context]
#   --components  builds no image; only prepares target/native/components for the lab
#   --context     builds no image and uses the existing target/native/compiled; prepares target/native/context
#
# Environment: IMAGE and BASE as for image/build.sh, and GRAALVM_HOME. See docs/development/native-image.md.
set -euo pipefail
shopt -s inherit_errexit
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. image/common.sh
architecture=$host
work=$PWD/target/image # for the base image, which both images share
output=$PWD/target/native
compiled=$output/compiled
context=$output/context
home=$context/opt/metallb

compile() {
  local graalvm key
  graalvm=$(lab/setup/graalvm/install.sh)
  key=$(cat target/dist/image/lib/*.jar image/native/{options,compile.sh} "$graalvm/release" - <<<"$graalvm" | sha256sum)
  [ "$key" != "$(cat "$compiled/key" 2>/dev/null)" ] || return 0
  rm -f "$output"/*.commit # an existing archive no longer has the binary in $compiled
  log "compiling the native binary with $graalvm, which takes several minutes; see $output/compile.log"
  image/native/compile.sh "$graalvm" >"$output/compile.log" 2>&1 || { tail -n 40 "$output/compile.log" >&2; exit 1; }
  echo "$key" >"$compiled/key"
}

make_context() {
  local name
  rm -rf "$context"
  mkdir -p "$home/bin" "$home/native"
  cp image/controller image/speaker "$context"
  cp target/dist/image/bin/{start-native,memory-limit} "$home/bin"
  chmod 755 "$home/bin/start-native"
  for name in controller speaker check; do ln -s start-native "$home/bin/metallb-$name"; done
  cp -R "$compiled"/{metallb,lib,release} "$home/native"
  unzip -qj target/dist/image/lib/jna-[0-9]*.jar "com/sun/jna/$(jna_platform)/libjnidispatch.so" -d "$home/native/lib"
  cp target/sbom/libraries.cdx.json "$home"
  cp -R "$compiled/legal" "$home"
  add_licenses "$home/legal" target/dist/image/lib
  chmod -R u=rwX,go=rX "$context"
  find "$context" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
}

# A binary that passed with the same files is not checked again.
check() {
  local key
  key=$(find "$context" -type f | LC_ALL=C sort | xargs sha256sum | sha256sum)
  [ "$key" != "$(cat "$output/checked" 2>/dev/null)" ] || return 0
  log "checking the native binary on loopback"
  image/loopback.sh "$jdk" "$output/components" "$output/check"
  if grep -h -m 3 RegistrationError "$output"/check/*.log >&2; then
    log "the binary lacks metadata: add a rule to dev.metallbj.image.metadata, or use a GraalVM for JDK 25"
    exit 1
  fi
  echo "$key" >"$output/checked"
}

mkdir -p "$output" "$work"
rm -rf "$output/components"
[ "${1:-}" = --context ] || compile
make_context
mkdir "$output/components"
ln -s ../context/opt/metallb "$output/components/controller"
ln -s ../context/opt/metallb "$output/components/speaker"
check
[[ ${1:-} != --components && ${1:-} != --context ]] || exit 0

archive=$output/metallb-java-$version.tar
build_archive --target native
write_sbom "$compiled"
release/commit.sh >"${archive%.tar}.commit"
log "$archive: $(($(stat -c %s "$archive") / 1000000)) MB"
