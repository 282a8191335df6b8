#!/usr/bin/env bash
# Checks that the system packages of the named sets are present. As root on Debian, it installs the missing ones and
# leaves their services stopped and disabled. Otherwise it lists what is missing and exits with 2.
#
# Usage: lab/setup/packages.sh [--optional] SET...
#   --optional  Exit with 0 if something is missing. The tests that need it are skipped.
set -euo pipefail

readonly lock_timeout_minutes=15

# Columns: set, Debian package, a command, library or header that shows it is installed, and what it is.
readonly catalog='
network    iproute2                     ip                   iproute2
network    nftables                     nft                  nftables
network    libpcap0.8                   libpcap.so           libpcap
gossip     serf                         serf                 HashiCorp Serf
monitoring prometheus                   promtool             Prometheus
proxy      tinyproxy-bin                tinyproxy            Tinyproxy
lint       shellcheck                   shellcheck           ShellCheck
lint       busybox                      busybox              BusyBox
browser    chromium                     chromium             Chromium
routers    frr                          vtysh                FRRouting
routers    bird2                        birdc                BIRD 2
routers    gobgpd                       gobgpd               GoBGP
routers    exabgp                       exabgp               ExaBGP
bench      keepalived                   keepalived           keepalived
bench      vde-switch                   vde_switch           the VDE switch
bench      vde-wirefilter               wirefilter           VDE wirefilter
image      buildah                      buildah              Buildah
image      jq                           jq                   jq
image      mmdebstrap                   mmdebstrap           mmdebstrap
image      unzip                        unzip                unzip
native     gcc                          gcc                  the GNU C compiler
native     zlib1g-dev                   /usr/include/zlib.h  zlib development files
emulation  qemu-user-static             qemu-aarch64-static  QEMU user-mode emulation, statically linked
release    skopeo                       skopeo               Skopeo
cluster    containerd                   containerd           containerd
cluster    runc                         runc                 runc
cluster    containernetworking-plugins  /usr/lib/cni/bridge  CNI plugins
cluster    tini                         tini-static          Tini
cluster    docker-registry              docker-registry      Distribution registry
'

is_present() { # is_present EVIDENCE
  case "$1" in
    *.so) ldconfig -p | grep -F "$1." >/dev/null ;; # with -q, ldconfig would fail on a closed pipe
    *.h) [ -r "$1" ] ;;
    *) command -v "$1" >/dev/null ;;
  esac
}

installed_packages() { dpkg-query --show --showformat='${db:Status-Status} ${binary:Package}\n' | sed -n 's/^installed //p' | sort; }

# Debian enables a package's services, so they would run after the next boot. This also works without a running systemd.
disable_services() { # disable_services PACKAGE...
  local file
  while read -r file; do
    case $file in
      */systemd/system/*.*) find /etc/systemd/system -type l -lname "*/${file##*/}" -delete 2>/dev/null || true ;;
      /etc/init.d/?*) update-rc.d "${file##*/}" disable >/dev/null 2>&1 || true ;;
    esac
  done < <(dpkg-query --listfiles "$@")
}

# The subshell removes the policy on exit.
install_without_services() ( # install_without_services PACKAGE...
  status=0 policy=/usr/sbin/policy-rc.d
  # Keeps the packages from starting their services; see invoke-rc.d(8).
  if [ ! -e "$policy" ]; then
    trap 'rm -f "$policy"' EXIT
    printf '#!/bin/sh\nexit 101\n' >"$policy"
    chmod 755 "$policy"
  fi
  before=$(installed_packages)
  DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "$@" || status=$?
  mapfile -t added < <(comm -13 <(echo "$before") <(installed_packages))
  [ ${#added[@]} -eq 0 ] || disable_services "${added[@]}"
  exit $status
)

# A new machine often runs its own updates, so this waits for their locks. apt's DPkg::Lock::Timeout does not cover the
# package lists, and the other process's services would be disabled too. `apt-get check` fails while dpkg is locked.
install_packages() { # install_packages PACKAGE...
  local log holder reported='' deadline=$((SECONDS + lock_timeout_minutes * 60))
  echo "Installing Debian packages, with their services disabled: $*" >&2
  until log=$(export LC_ALL=C; exec 2>&1; apt-get check && apt-get update && install_without_services "$@"); do
    if ! holder=$(grep -m 1 -o 'Could not get lock.*' <<<"$log") || [ $SECONDS -ge $deadline ]; then
      tail -n 20 <<<"$log" >&2
      return 1
    fi
    [ -n "$reported" ] || echo "Waiting up to $lock_timeout_minutes minutes for another package manager: $holder" >&2
    reported=yes
    sleep 2
  done
}

PATH=$PATH:/usr/sbin:/sbin
failure=2
if [ "${1:-}" = --optional ]; then
  failure=0
  shift
fi

packages=() descriptions=()
for set in "$@"; do
  entries=$(grep "^$set " <<<"$catalog") || { echo "$0: there is no package set named \"$set\"" >&2; exit 2; }
  while read -r _ package evidence description; do
    if ! is_present "$evidence"; then
      packages+=("$package")
      descriptions+=("$description ($evidence)")
    fi
  done <<<"$entries"
done
[ ${#packages[@]} -gt 0 ] || exit 0

if command -v apt-get >/dev/null; then
  [ "$(id -u)" -ne 0 ] || ! install_packages "${packages[@]}" || exit 0
  advice="Install it as root with: apt-get install --no-install-recommends ${packages[*]}"
else
  advice="Install it with your distribution's package manager."
fi
{
  echo "This software is missing:"
  printf '  %s\n' "${descriptions[@]}"
  echo "$advice"
  [ $failure -ne 0 ] || echo "Continuing. The tests that need it will be skipped."
} >&2
exit $failure
