#!/usr/bin/env bash
# Provides etcd, kube-apiserver and kubectl, and prints their directory. It uses the first source that works:
#   1. the directory $KUBEBUILDER_ASSETS
#   2. packages, unpacked into DIR (default: the cache directory): etcd from Debian 13, and Kubernetes from conda-forge
#      with micromamba, mamba or conda
#   3. the sources, compiled into DIR with Go 1.24 or later
# Concurrent callers wait for the first one.
#
# Usage: lab/apiserver/build.sh [--nodes|--where] [DIR]
#   --nodes     Also provide kube-controller-manager, kube-scheduler, kubelet and kube-proxy.
#   --where     Only print the directory; install nothing.
#   KUBERNETES  Compile this release instead, for example 1.30.14. Not supported with --nodes.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
# shellcheck source=lab/setup/cache.sh
. ../setup/cache.sh
pinned=1.34.4 # as in go.mod
prebuilt=(kubernetes-server=1.34.3 kubernetes-client=1.34.3)
# With an older etcd, the API server serves no consistent lists from its cache, unlike that of a current cluster.
minimum_etcd=3.5.13
version=${KUBERNETES:-$pinned}
programs=(kube-apiserver kubectl)
where=
case "${1:-}" in
  --nodes)
    [ "$version" = "$pinned" ] || { echo "$0: --nodes supports only Kubernetes $pinned, but KUBERNETES is $version" >&2; exit 2; }
    programs+=(kube-controller-manager kube-scheduler kubelet kube-proxy)
    shift
    ;;
  --where) where=yes; shift ;;
esac
if ! [[ $version =~ ^1\.([0-9]+)\.[0-9]+$ ]]; then
  echo "$0: KUBERNETES=$KUBERNETES: must be a full release version, such as $pinned" >&2
  exit 2
fi
minor=${BASH_REMATCH[1]}
dir=${1:-$cache/kubernetes-${KUBERNETES:-${pinned%.*}}}

complete() { # complete DIR PROGRAM...
  local program
  for program in "${@:2}"; do [ -x "$1/$program" ] || return 1; done
}

# Another Kubernetes release uses the etcd of its own go.mod, whatever its version.
has_etcd() {
  [ -x "$dir/etcd" ] || return 1
  [ -z "${KUBERNETES:-}" ] || return 0
  { echo "$minimum_etcd"; "$dir/etcd" --version | sed -n 's/^etcd Version: //p' | grep . || echo 0; } | sort -CV
}

# Prints the elapsed time every 10 s. It starts no child process, which could outlive it and hold the lock or a pipe.
tick() { # tick START
  exec 9>&- >&2
  local never
  exec {never}<> <(:)
  while ! read -rt 10 -u "$never"; do printf '  ... %d s\n' $((SECONDS - $1)); done
}

build() { # build PROGRAM PACKAGE
  [ -x "$dir/$1" ] && return
  local start=$SECONDS
  printf 'building %s ...\n' "$1" >&2
  tick "$start" &
  local ticker=$!
  trap "kill $ticker" EXIT
  go_build "$dir" -trimpath -tags "$tags" -ldflags "-s -w $flags" -o "$dir/.$1.$$" "$2"
  kill "$ticker"
  trap - EXIT
  mv "$dir/.$1.$$" "$dir/$1" # atomic, so that Ctrl-C leaves no partial binary
  printf 'built %s in %d s\n' "$1" $((SECONDS - start)) >&2
}

# Creates the Go module for another Kubernetes version, with the dependencies of its own go.mod, including etcd. That
# file points at staging directories, so they are replaced with the published modules (v0.30.14 for 1.30.14).
make_module() { # make_module DIR
  (cd / && go mod download "k8s.io/kubernetes@v$version")
  local source
  source=$(go env GOMODCACHE)/k8s.io/kubernetes@v$version
  rm -rf "$1"
  mkdir "$1"
  cp -r etcd "$1"
  sed -e 's,^module .*,module metallb-java/lab/apiserver,' -e "s,=> ./staging/src/\(.*\),=> \1 v0.${version#1.}," "$source/go.mod" >"$1/go.mod"
  echo "require k8s.io/kubernetes v$version" >>"$1/go.mod"
  cat "$source/go.sum" >"$1/go.sum"
  # Some Go proxies lack v0.25.16 of this library, which contains only constants and helpers.
  [ "$version" != 1.25.16 ] || go mod edit -replace=k8s.io/cluster-bootstrap=k8s.io/cluster-bootstrap@v0.25.8 "$1/go.mod"
}

if [ -n "${KUBEBUILDER_ASSETS:-}" ] && [ -z "${KUBERNETES:-}" ] && [ $# -eq 0 ]; then
  complete "$KUBEBUILDER_ASSETS" etcd kube-apiserver kubectl || {
    echo "$0: KUBEBUILDER_ASSETS=$KUBEBUILDER_ASSETS must be an absolute directory with etcd, kube-apiserver and kubectl. Correct it or unset it." >&2
    exit 2
  }
  # These assets usually have no kubelet, so --nodes continues with the next source.
  if complete "$KUBEBUILDER_ASSETS" "${programs[@]}"; then
    echo "$KUBEBUILDER_ASSETS"
    exit
  fi
fi
if [ -n "$where" ] || { has_etcd && complete "$dir" "${programs[@]}"; }; then
  echo "$dir"
  exit
fi
mkdir -p "$dir"
exec 9>"$dir/.lock"
flock 9
if [ -z "${KUBERNETES:-}" ]; then
  if ! has_etcd; then
    [ ! -e "$dir/etcd" ] || echo "Replacing $dir/etcd, which is older than $minimum_etcd" >&2
    ./debian-etcd.sh "$dir" 9>&- || rm -f "$dir/etcd"
  fi
  complete "$dir" "${programs[@]}" || ../setup/conda.sh "$dir" "${prebuilt[@]}" 9>&- || true
fi
if complete "$dir" etcd "${programs[@]}"; then
  echo "$dir"
  exit
elif complete "$dir" "${programs[@]}"; then
  missing=etcd duration='2 minutes'
else
  missing="Kubernetes $version" duration='10 minutes'
fi
../setup/packages.sh go 9>&-
echo "Compiling $missing into $dir (about $duration)" >&2
rm -f "$dir"/.*.[0-9]* # left by an interrupted build
flags=
for package in component-base/version client-go/pkg/version; do # older servers report the second one
  flags="$flags -X k8s.io/$package.gitVersion=v$version -X k8s.io/$package.gitMajor=1 -X k8s.io/$package.gitMinor=$minor"
done
tags=
export CGO_ENABLED=0 GOFLAGS=-mod=readonly
if [ "$version" != "$pinned" ]; then
  dir=$(cd "$dir" && pwd)
  make_module "$dir/module"
  cd "$dir/module"
  tags=providerless # up to 1.30, the cloud provider libraries would dominate the build time
  GOFLAGS=-mod=mod # adds the replaced modules' sums from the checksum database
fi
build etcd ./etcd
for program in "${programs[@]}"; do
  build "$program" "k8s.io/kubernetes/cmd/$program"
done
echo "$dir"
