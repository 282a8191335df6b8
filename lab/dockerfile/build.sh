#!/usr/bin/env bash
# Runs a `docker build` command with the distribution's Docker and its legacy builder, and prints the path of an archive
# of the image. Needs root, but no registry: mmdebstrap makes a substitute for debian:trixie-slim.
#
# Usage: lab/dockerfile/build.sh REPOSITORY COMMAND
#   REPOSITORY  the name that COMMAND gives to the image, without the tag
#   COMMAND     a shell command. --network=host is appended, because the engine has no bridge
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
work=$PWD/target/dockerfile
base=debian:trixie-slim

# In their own namespaces, the engine's processes and mounts end with this script.
[ $$ -eq 1 ] || exec unshare --mount --pid --mount-proc --kill-child lab/dockerfile/build.sh "$@"

# Installing the package would replace the machine's own Docker.
unpack_docker() {
  local packages=(docker.io) package
  lab/setup/apt.sh update
  # Debian 13 has a separate package for the client.
  [[ $(apt-cache depends docker.io) != *'Recommends: docker-cli'* ]] || packages+=(docker-cli)
  rm -rf "$work/docker.part"
  mkdir "$work/docker.part"
  (cd "$work/docker.part" && apt-get download -qq -o APT::Sandbox::User=root "${packages[@]}")
  for package in "$work"/docker.part/*.deb; do
    dpkg-deb --extract "$package" "$work/docker.part"
  done
  mv "$work/docker.part" "$work/docker"
}

# The engine leaves the machine's network alone. Its data directory keeps the layers for the next build.
start_engine() {
  local directory attempt
  for directory in /etc/docker /run/containerd /run/docker; do
    mkdir -p $directory
    mount -t tmpfs tmpfs $directory
  done
  dockerd --host "$DOCKER_HOST" --data-root "$work/data" --pidfile /run/docker/docker.pid \
    --cgroup-parent metallb-dockerfile --exec-opt native.cgroupdriver=cgroupfs \
    --bridge=none --iptables=false --ip6tables=false --ip-forward=false >"$work/engine.log" 2>&1 &
  engine=$!
  trap 'kill "$engine" 2>/dev/null && wait "$engine"' EXIT
  for ((attempt = 0; attempt < 240; attempt++)); do
    ! docker version >/dev/null 2>&1 || return 0
    kill -0 "$engine" 2>/dev/null || break
    sleep 0.5
  done
  echo "Docker did not start. The end of $work/engine.log:" >&2
  tail -n 30 "$work/engine.log" >&2
  exit 1
}

# Like the slim image, the base has no manual pages. It trusts the machine's private CAs, which a proxy may require.
make_base() {
  local ca=/usr/local/share/ca-certificates
  mmdebstrap --quiet --variant=minbase --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/man/*' \
    --customize-hook="[ ! -d $ca ] || cp -rL --parents $ca \"\$1\"" --format=tar trixie "$work/base.part"
  mv "$work/base.part" "$work/base.tar"
}

mkdir -p "$work"
export PATH=$work/docker/usr/bin:$work/docker/usr/sbin:$PATH:/usr/sbin:/sbin
export DOCKER_HOST=unix:///run/docker/docker.sock DOCKER_CONFIG=$work/config DOCKER_BUILDKIT=0
[ -d "$work/docker" ] || unpack_docker >&2
[ -e "$work/base.tar" ] || make_base >&2
start_engine
docker image inspect $base >/dev/null 2>&1 || docker import "$work/base.tar" $base >/dev/null
bash -c "$2 --network=host" >"$work/log" 2>&1 || { tail -n 30 "$work/log" >&2; exit 1; }
docker save --output "$work/image.tar" "$1"
docker image prune --force --filter until=168h >/dev/null
echo "$work/image.tar"
