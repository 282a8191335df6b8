# shellcheck shell=bash disable=SC2034,SC2154 # this file shares its variables with the scripts that source it
# Sourced by the build scripts of both images: CPU architectures, license texts, the base image and the OCI archive.
# They set $architecture, $work, $context and $archive.

version=$(lab/setup/version.sh)
image=${IMAGE:-localhost/metallb-java:$version}
jdk=$(lab/setup/jdk.sh)
# The timestamp of the image and of all its files; equal to project.build.outputTimestamp.
export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-1767225600}

log() { printf '%s\n' "$*" >&2; }

# OCI, the kernel and JNA each have their own names for CPU architectures.
kernel_name() { # kernel_name ARCHITECTURE
  case $1 in
    amd64) echo x86_64 ;;
    arm64) echo aarch64 ;;
    ppc64le | riscv64 | s390x) echo "$1" ;;
    *) log "PROCESSOR=$1 is not supported: use amd64, arm64, ppc64le, riscv64 or s390x"; exit 2 ;;
  esac
}
jna_platform() {
  case $architecture in
    amd64) echo linux-x86-64 ;;
    *) echo "linux-$(kernel_name "$architecture")" ;;
  esac
}

host=$(uname -m)
case $host in
  x86_64) host=amd64 ;;
  aarch64) host=arm64 ;;
esac

# Collects the license texts in the jars, and those in image/legal for the jars that have none.
add_licenses() { # add_licenses OUTPUT JAR_DIRECTORY
  local jar name
  mkdir -p "$1"
  cp image/legal/* "$1"
  cp LICENSE "$1/metallb-java.LICENSE"
  for jar in "$2"/*.jar; do
    name=$(basename "$jar" .jar)
    [[ $name != metallb-* ]] || continue
    echo "$name"
    # The exit code is 11 if a pattern matches no file.
    unzip -qjoC "$jar" 'META-INF/*LICENSE*' 'META-INF/*NOTICE*' 'META-INF/*GPL*' 'META-INF/AL2.0' \
      -d "$1/$name" 2>/dev/null || [ $? -eq 11 ]
  done | LC_ALL=C sort >>"$1/THIRD-PARTY-NOTICES"
  find "$1" -type d -empty -delete
}

# Runs buildah with a private store, so that the build leaves nothing among the machine's images.
in_store() { buildah --root "$work/store" --runroot "$work/store.run" "$@"; }
remove_store() {
  local mounted
  awk -v below="$work/store" 'index($2, below) == 1 { print $2 }' /proc/mounts | sort -r | while read -r mounted; do
    umount "$mounted"
  done
  rm -rf "$work/store" "$work/store.run"
}

make_base_files() {
  [ ! "$work/base.tar" -nt image/base.sh ] || return 0
  log "building the base image from Debian 13 packages"
  # Debian's name for the host's architecture is not always OCI's, so base.sh determines that one itself.
  if [ "$architecture" = "$host" ]; then
    image/base.sh "$work/base.tar"
  else
    image/base.sh "$work/base.tar" "$architecture"
  fi >/dev/null
}

# Prints the base image in the form that FROM accepts.
base_image() {
  if [ -n "${BASE:-}" ]; then echo "$BASE"; return; fi
  local container
  make_base_files
  if [ ! "$work/base.oci" -nt "$work/base.tar" ]; then
    container=$(in_store from scratch)
    in_store add --quiet "$container" "$work/base.tar" / >/dev/null
    in_store config --arch "$architecture" "$container"
    in_store commit --quiet --timestamp "$SOURCE_DATE_EPOCH" "$container" "oci-archive:$work/base.oci.part" >/dev/null
    mv "$work/base.oci.part" "$work/base.oci"
  fi
  echo "oci-archive:$work/base.oci"
}

# Builds $image from $context, and writes it to $archive.
build_archive() { # build_archive [BUILDAH_OPTION...]
  local base
  trap remove_store EXIT
  remove_store
  base=$(base_image)
  log "building $image"
  if [ "$architecture" = "$host" ]; then
    in_store bud --quiet --isolation chroot --layers --build-arg BASE="$base" --timestamp "$SOURCE_DATE_EPOCH" "$@" \
      --tag "$image" -f image/Containerfile "$context" >/dev/null
  else
    build_foreign_image "$architecture" "$base" "$context" "$image"
  fi
  rm -f "$archive"
  in_store push --quiet "$image" "oci-archive:$archive:$image"
}

# Writes the SBOM next to $archive. make has Maven write the list of libraries; without that list there is no SBOM.
write_sbom() { # write_sbom RUNTIME
  local packages=$work/base.packages
  [ -e target/sbom/libraries.cdx.json ] || return 0
  [ -z "${BASE:-}" ] || packages=/dev/null
  image/sbom.sh target/sbom/libraries.cdx.json "$1" "$image" "$packages" >"${archive%.tar}.cdx.json"
}
