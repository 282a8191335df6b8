#!/usr/bin/env bash
# Runs a command in a copy of the sources, in a minimal Debian root that has only git and make. Needs root and mmdebstrap.
#
# Usage: lab/minimal/run.sh DIRECTORY COMMAND...
#   DIRECTORY  the root. It is created if it does not exist, and keeps what earlier commands have installed
#   SUITE      the Debian release; default: trixie
set -euo pipefail
root=$(realpath -m "$1")
shift
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

if [ ! -d "$root" ]; then
  # A proxy may require the machine's private CAs.
  ca=/usr/local/share/ca-certificates
  unshare --mount mmdebstrap --quiet --variant=minbase --include=git,make --dpkgopt=force-unsafe-io --format=directory \
    --customize-hook="[ ! -d $ca ] || cp -rL --parents $ca \"\$1\"" "${SUITE:-trixie}" "$root"
  cp /etc/hosts "$root/etc"
  git clone --quiet --no-hardlinks -c advice.detachedHead=false . "$root/src"
  git diff --binary HEAD | git -C "$root/src" apply --allow-empty
fi

mapfile -t proxies < <(env | grep -iE '^((https?|no)_|go)proxy=')
# The mounts are private, so the directory is safe to delete. Unlike chroot, pivot_root permits further namespaces.
# shellcheck disable=SC2016 # the inner shell expands these
exec env -i HOME=/root PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin "${proxies[@]}" unshare --mount sh -ec '
  mount --bind "$0" "$0"
  cd "$0"
  for directory in dev proc sys; do mount --rbind /$directory $directory; done
  mount -t tmpfs tmpfs run
  pivot_root . mnt
  umount --lazy /mnt
  cd /src
  exec "$@"' "$root" "$@"
