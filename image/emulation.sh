# shellcheck shell=bash
# Sourced by image/build.sh: the steps that differ when the image is for another CPU architecture than the host's.
# The training run uses QEMU's user mode emulation, which is about ten times slower. Needs qemu-user-static.

# Downloads Debian 13's JDK package, unless it is already there, and prints its path.
# apt verifies the package against the archive's signature.
download_jdk() { # download_jdk ARCHITECTURE
  local directory=$work/jdk
  if [ ! -d "$directory" ]; then
    log "downloading Debian's JDK for $1"
    rm -rf "$directory.part"
    mkdir "$directory.part"
    # mmdebstrap provides an apt configuration for that release and architecture without changing the host's.
    # shellcheck disable=SC2016 # the hook's shell expands the variables
    DOWNLOADS=$directory.part mmdebstrap --quiet --variant=extract --architectures="$1" --include=base-files \
      --extract-hook='cd "$DOWNLOADS" && APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get download openjdk-25-jdk-headless' \
      trixie /dev/null >"$work/jdk.log" 2>&1 || { cat "$work/jdk.log" >&2; exit 1; }
    mv "$directory.part" "$directory"
  fi
  echo "$directory"/*.deb
}

# Replaces the java command in HOME with a wrapper that runs it under emulation, with the base image's libraries.
emulate_java() { # emulate_java ARCHITECTURE HOME BASE.tar
  local java=$2/java/bin/java root=$work/root cpu=max
  # The default CPU model has pointer authentication, whose emulation more than doubles the startup time.
  [ "$1" != arm64 ] || cpu=cortex-a72
  rm -rf "$root"
  mkdir "$root"
  tar -xf "$3" -C "$root"
  mv "$java" "$java.$1"
  printf '#!/bin/sh\nexec qemu-%s-static -cpu %s -L %s %s "$@"\n' \
    "$(kernel_name "$1")" "$cpu" "$root" "$java.$1" >"$java"
  chmod 755 "$java"
  # The start scripts detect the architecture from their shell, which is not emulated.
  # sed -i writes a new file, so the hard-linked copy in the build context is unchanged.
  sed -i '$a processor_flags() { :; }' "$2/bin/processor-flags"
}

# Adds the same layers and labels as the Containerfile, but runs nothing in the image. The base already has libpcap.
build_foreign_image() { # build_foreign_image ARCHITECTURE BASE CONTEXT IMAGE
  local container layer labels image=$2
  mapfile -t labels < <(sed -n 's/.*\(org\.opencontainers[^=]*=\)"\(.*\)".*/--label=\1\2/p' image/Containerfile)
  for layer in 'java /opt/metallb/java' 'libraries /opt/metallb/lib' 'components /' 'aot /opt/metallb/aot'; do
    container=$(in_store from "$image")
    in_store add --quiet "$container" "$3/${layer% *}" "${layer#* }" >/dev/null
    in_store config --arch "$1" "${labels[@]}" "$container"
    image=$(in_store commit --quiet --timestamp "$SOURCE_DATE_EPOCH" "$container" "$4")
  done
}
