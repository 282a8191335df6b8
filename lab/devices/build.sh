#!/usr/bin/env bash
# Unpacks Debian's packages of OVN or User-Mode Linux into the cache directory, and prints that root directory.
# Nothing is installed, so no service or kernel module is added to the machine. Does nothing if they are cached.
#
# Usage: lab/devices/build.sh ovn|uml
set -euo pipefail
case ${1:-} in
  ovn) packages=(ethtool openvswitch-common openvswitch-switch ovn-common ovn-central ovn-host) ;;
  uml) packages=(kmod user-mode-linux) ;;
  *) echo "usage: $0 ovn|uml" >&2; exit 2 ;;
esac
dir=${XDG_CACHE_HOME:-$HOME/.cache}/metallb-java/$1
mkdir -p "$dir"
exec 9>"$dir/.lock"
flock 9
if [ ! -d "$dir/root" ]; then
  echo "Unpacking Debian packages into $dir: ${packages[*]}" >&2
  work=$(mktemp -d "$dir/download.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  apt-cache show "${packages[0]}" >/dev/null 2>&1 || "$(dirname "${BASH_SOURCE[0]}")/../setup/apt.sh" update
  cd "$work"
  # The simulation prints the old version in brackets if a library is only upgraded.
  mapfile -t libraries < <(apt-get install --simulate --no-install-recommends "${packages[@]}" \
    | sed -n 's/^Inst \(lib[^ ]*\) (.*/\1/p')
  apt-get download -qq -o APT::Sandbox::User="$(id -un)" "${packages[@]}" "${libraries[@]}" >&2
  for deb in *.deb; do dpkg-deb --extract "$deb" root; done
  mv root "$dir/root"
fi
echo "$dir/root"
