#!/usr/bin/env bash
# Unpacks the etcd server of Debian 13 into DIR, from the mirror that this machine uses. It installs no package and
# needs no root. Exits with 1 if the machine does not run Debian, or if the download fails or does not run here.
#
# Usage: lab/apiserver/debian-etcd.sh DIR
set -euo pipefail
dir=$(realpath "$1")
keyring=/usr/share/keyrings/debian-archive-keyring.gpg
grep -qsx ID=debian /etc/os-release || exit 1
# shellcheck disable=SC2016 # apt expands these fields
mapfile -t mirrors < <(apt-get indextargets --no-release-info --format '$(REPO_URI)' 'Component: main' \
  "Release: $(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)" | sort -u)

echo "Unpacking etcd from Debian 13 into $dir" >&2
work=$(mktemp -d "$dir/download.XXXXXX")
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir -p lists/partial
# Separate sources and lists leave the machine's own unchanged. Its proxy settings still apply.
apt=(apt-get -qq -o Dir::Etc::SourceList="$work/sources.list" -o Dir::Etc::SourceParts=/dev/null
  -o Dir::State::Lists="$work/lists" -o Dir::State::Status=/dev/null -o Dir::Cache="$work"
  -o Dir::Cache::pkgcache=pkgcache.bin -o Acquire::Languages=none -o APT::Sandbox::User="$(id -un)")
# Other vendors' repositories can have the same release name, but not Debian's signature.
for mirror in "${mirrors[@]}"; do
  echo "deb [signed-by=$keyring target=Packages] $mirror trixie main" >sources.list
  if { "${apt[@]}" update && "${apt[@]}" download etcd-server && dpkg-deb --extract etcd-server_*.deb root \
    && root/usr/bin/etcd --version; } >>log 2>&1; then
    mv -f root/usr/bin/etcd "$dir/etcd" # atomic, because running tests may start the previous one
    exit
  fi
done
echo "Debian 13's etcd is not available." >&2
[ ! -e log ] || tail -n 5 log >&2
exit 1
