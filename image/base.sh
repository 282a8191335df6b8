#!/usr/bin/env bash
# Builds the base image's root file system from Debian 13 packages as FILE.tar, and prints its path.
# It contains a shell, libpcap, the libraries that a JVM needs and their dependencies, but no package manager.
# FILE.packages lists the packages and their versions.
#
# Usage: image/base.sh FILE.tar [ARCHITECTURE]
# Needs root and mmdebstrap. SOURCE_DATE_EPOCH sets the timestamp of all files.
set -euo pipefail
out=$(realpath -m "$1")
architecture=${2:-$(dpkg --print-architecture)}
suite=trixie
# A runtime linked from Debian's JDK needs libstdc++ and zlib; Temurin has them built in.
packages=base-files,dash,libc6,libpcap0.8t64,libstdc++6,zlib1g
# Dependencies that only the packages' maintainer scripts use. Those scripts are never run.
unused=' debianutils mawk '

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/root
mkdir "$work/debs"
mmdebstrap --quiet --variant=extract --architectures="$architecture" --format=directory --include="$packages" \
  --extract-hook="cp \"\$1\"/var/cache/apt/archives/*.deb '$work/debs'" "$suite" "$root" >"$work/log" 2>&1 \
  || { cat "$work/log" >&2; exit 1; }

status=$root/var/lib/dpkg/status.d # vulnerability scanners read this when there is no dpkg database
mkdir -p "$status"
: >"$work/packages"
for deb in "$work"/debs/*.deb; do
  name=$(dpkg-deb -f "$deb" Package)
  if [[ $unused == *" $name "* ]]; then
    while read -r path; do
      [ -d "$root/$path" ] || rm -f "$root/$path"
    done < <(dpkg-deb --fsys-tarfile "$deb" | tar -t)
  else
    dpkg-deb -f "$deb" >"$status/$name"
    dpkg-deb -W --showformat='${Package} ${Version} ${Architecture} ${source:Package} ${source:Version}\n' \
      "$deb" >>"$work/packages"
  fi
done

cd "$root"
rm -rf dev/* etc/{apt,cron.daily,dpkg,fstab,hostname,logrotate.d,resolv.conf} lib/systemd \
  usr/lib/*/gconv usr/share/{bug,gcc,gdb,lintian,locale,man} var/{cache,log} var/lib/apt
find usr/share/doc -type f ! -name copyright -delete
find . -xdev -mindepth 1 -depth -type d -empty -delete
mkdir -p dev etc proc root run sys tmp var/tmp
chmod 1777 tmp var/tmp
chmod 700 root
printf 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/nonexistent:/bin/sh\n' >etc/passwd
printf 'root:x:0:\nnogroup:x:65534:\n' >etc/group
printf 'hosts: files dns\n' >etc/nsswitch.conf

mkdir -p "$(dirname "$out")"
tar -cf "$out.part" --sort=name --numeric-owner --owner=0 --group=0 --mtime="@${SOURCE_DATE_EPOCH:-0}" -C "$root" .
sort "$work/packages" >"${out%.tar}.packages"
mv "$out.part" "$out"
echo "$out"
