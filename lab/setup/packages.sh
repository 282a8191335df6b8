#!/usr/bin/env bash
# Provides the software of the named sets. As root with apt, it installs the missing packages. It gets a JDK, Maven or Go
# that is still missing from conda-forge, into the cache directory. It then lists whatever remains, and exits with 2.
#
# Usage: lab/setup/packages.sh [SET...] [--optional SET...]
#   --optional  Exit with 0 if only the following sets are incomplete. The tests that need them are skipped.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. lab/setup/cache.sh
PATH=$PATH:/usr/sbin:/sbin

# Columns: set, Debian package, the evidence that it is installed (see is_present), and what it is.
readonly catalog='
java       openjdk-25-jdk-headless      javac                JDK 25
java       maven                        mvn                  Maven 3.8.7 or later
go         golang-go                    go                   Go
apiserver  golang-go                    kube-apiserver       Kubernetes, or Go to compile it
helm       golang-go                    helm                 Helm 3 and 4, or Go to compile them
network    iproute2                     ip                   iproute2
network    nftables                     nft                  nftables
network    libpcap0.8                   libpcap.so           libpcap
training   libpcap0.8                   libpcap.so           libpcap
gossip     serf                         serf                 HashiCorp Serf
monitoring prometheus                   promtool             Prometheus
proxy      tinyproxy-bin                tinyproxy            Tinyproxy
manual     jq                           jq                   jq
manual     procps                       sysctl               procps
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

# The packages that some distributions lack, or have only in an older version. From 1.21 on, Go downloads the version
# that a module needs. Columns: Debian package, its minimum version, the command to provide, and conda-forge's packages.
readonly toolchains='
openjdk-25-jdk-headless  25      javac  openjdk=25
maven                    3.8.7   mvn    maven=3.9 openjdk=25
golang-go                1.21    go     go-nocgo=1.24.13
'

toolchain() { grep "^$1 " <<<"$toolchains"; }
has_apt() { command -v apt-get >/dev/null; }
has_conda() { find_conda >/dev/null; }

is_recent() { # is_recent PACKAGE TEXT_WITH_VERSION
  local minimum
  read -r _ minimum _ < <(toolchain "$1")
  [[ $2 =~ [0-9]+(\.[0-9]+)+ ]] && printf '%s\n' "$minimum" "${BASH_REMATCH[0]}" | sort -CV
}

is_present() { # is_present EVIDENCE
  local jdk
  case "$1" in
    javac) lab/setup/jdk.sh ;;
    mvn) command -v mvn && { ! jdk=$(lab/setup/jdk.sh) || is_recent maven "$(JAVA_HOME=$jdk mvn -B -v | grep 'Apache Maven')"; } ;;
    go) is_recent golang-go "$(go version)" ;;
    kube-apiserver) has_conda || is_present go || [ -n "${KUBEBUILDER_ASSETS:-}" ] || [ -x "$(lab/apiserver/build.sh --where)/$1" ] ;;
    helm) has_conda || is_present go || ls "$cache"/helm-{3,4}.*/helm ;;
    *.so) ldconfig -p | grep -F "$1." ;; # with -q, ldconfig would fail on a closed pipe
    *.h) [ -r "$1" ] ;;
    *) command -v "$1" ;;
  esac >/dev/null 2>&1
}

# Sets $packages and $descriptions to what is missing, and $status to the exit code. Exits if nothing is missing.
find_missing() { # find_missing ARGUMENT...
  local set entries package evidence description optional=''
  packages=() descriptions=() status=0
  hash -r
  for set in "$@"; do
    [ "$set" != --optional ] || { optional=', optional'; continue; }
    entries=$(grep "^$set " <<<"$catalog") || { echo "$0: there is no package set named \"$set\"" >&2; exit 2; }
    while read -r _ package evidence description; do
      ! is_present "$evidence" || continue
      [[ " ${packages[*]:-} " == *" $package "* ]] || packages+=("$package")
      descriptions+=("$description ($evidence$optional)")
      [ -n "$optional" ] || status=2
    done <<<"$entries"
  done
  [ ${#packages[@]} -gt 0 ] || exit 0
}

# Prints the missing packages, except the toolchains of which apt has no recent version.
apt_packages() {
  local package
  for package in "${packages[@]}"; do
    if ! toolchain "$package" >/dev/null || is_recent "$package" "$(LC_ALL=C apt-cache policy "$package" | grep Candidate:)"; then
      echo "$package"
    fi
  done
}

install_with_apt() {
  local available
  has_apt && [ "$(id -u)" -eq 0 ] || return 0
  echo "Installing Debian packages, if available, with their services disabled: ${packages[*]}" >&2
  lab/setup/apt.sh update || return 0
  mapfile -t available < <(apt_packages)
  [ ${#available[@]} -eq 0 ] || lab/setup/apt.sh install "${available[@]}" || true
}

# The subshell holds a lock, so that concurrent callers wait for the first one.
install_with_conda() (
  has_conda || exit 0
  mkdir -p "$cache/bin"
  exec 9>"$cache/bin/.lock"
  flock 9
  for package in "${packages[@]}"; do
    read -r _ _ command specifications < <(toolchain "$package") || continue
    ! is_present "$command" || continue
    mkdir -p "$cache/$command"
    # shellcheck disable=SC2086 # $specifications is a list
    ! lab/setup/conda.sh "$cache/$command" $specifications 9>&- || ln -sf "$cache/$command/$command" "$cache/bin"
  done
)

# Prints the commands that install what is missing. They have no pipes or redirections, so they also work after sudo.
install_commands() {
  local package from_apt='' needs_conda='' micromamba=/usr/local/bin/micromamba
  local releases=https://github.com/mamba-org/micromamba-releases/releases
  [ "$(uname)" = Linux ] || return 0
  ! has_apt || from_apt=$(apt_packages | paste -sd ' ')
  for package in "${packages[@]}"; do
    if [[ " $from_apt " != *" $package "* ]] && toolchain "$package" >/dev/null && ! has_conda; then needs_conda=yes; fi
  done
  [ -z "$needs_conda" ] || is_present curl || from_apt="${from_apt:+$from_apt }ca-certificates curl"
  if has_apt && [ -n "$from_apt" ]; then
    echo 'apt-get update'
    echo "apt-get install -y --no-install-recommends $from_apt"
  fi
  if [ -n "$needs_conda" ]; then
    echo "curl -fsSL -o $micromamba $releases/latest/download/micromamba-linux-$(uname -m | sed s/x86_//)"
    echo "chmod 755 $micromamba"
  fi
}

report_missing() {
  local commands sudo='' as_root=' as root'
  if [ -n "${SUDO_USER:-}" ] || { [ "$(id -u)" -ne 0 ] && is_present sudo; }; then sudo='sudo ' as_root=''; fi
  echo "This software is missing:"
  printf '  %s\n' "${descriptions[@]}"
  has_apt || echo "Install it with your system's package manager."
  commands=$(install_commands)
  [[ $commands != *micromamba* ]] || echo "With micromamba, make downloads the JDK, Maven, Go, Kubernetes and Helm."
  if [ -n "$commands" ]; then
    echo "Run these commands$as_root, and then repeat your make command:"
    while read -r; do echo "  $sudo$REPLY"; done <<<"$commands"
  fi
  [ "$status" -ne 0 ] || echo "Continuing. The tests that need it will be skipped."
}

find_missing "$@"
install_with_apt
find_missing "$@"
install_with_conda
find_missing "$@"
report_missing >&2
exit "$status"
