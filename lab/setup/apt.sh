#!/usr/bin/env bash
# Updates apt's package lists, or installs packages, and waits if another package manager is running. An installation
# leaves the new services stopped and disabled, and the machine's default commands unchanged. Needs root.
#
# Usage: lab/setup/apt.sh update | install PACKAGE...
set -euo pipefail
export LC_ALL=C PATH=$PATH:/usr/sbin:/sbin
readonly lock_timeout_minutes=15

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

# A newer JDK would otherwise become the machine's default Java.
restore_alternatives() {
  local name target
  while read -r name _ target; do
    [ ! -e "$target" ] || update-alternatives --query "$name" | grep -Fx "Value: $target" >/dev/null \
      || update-alternatives --set "$name" "$target"
  done
}

# The subshell removes the policy on exit.
install_without_services() ( # install_without_services PACKAGE...
  apt-get check || exit # fails while dpkg is locked
  status=0 policy=/usr/sbin/policy-rc.d
  # Keeps the packages from starting their services; see invoke-rc.d(8).
  if [ ! -e "$policy" ]; then
    trap 'rm -f "$policy"' EXIT
    printf '#!/bin/sh\nexit 101\n' >"$policy"
    chmod 755 "$policy"
  fi
  before=$(installed_packages)
  alternatives=$(update-alternatives --get-selections)
  DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "$@" || status=$?
  mapfile -t added < <(comm -13 <(echo "$before") <(installed_packages))
  [ ${#added[@]} -eq 0 ] || disable_services "${added[@]}"
  restore_alternatives <<<"$alternatives"
  exit $status
)

# A new machine often runs its own updates. apt's DPkg::Lock::Timeout does not cover the package lists, and the other
# process's services would be disabled too.
when_unlocked() { # when_unlocked COMMAND...
  local log holder reported='' deadline=$((SECONDS + lock_timeout_minutes * 60))
  until log=$("$@" 2>&1); do
    if ! holder=$(grep -m 1 -o 'Could not get lock.*' <<<"$log") || [ $SECONDS -ge $deadline ]; then
      tail -n 20 <<<"$log" >&2
      return 1
    fi
    [ -n "$reported" ] || echo "Waiting up to $lock_timeout_minutes minutes for another package manager: $holder" >&2
    reported=yes
    sleep 2
  done
}

case ${1:-} in
  update) when_unlocked apt-get update ;;
  install) when_unlocked install_without_services "${@:2}" ;;
  *) echo "usage: $0 update | install PACKAGE..." >&2; exit 2 ;;
esac
