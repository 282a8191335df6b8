#!/usr/bin/env bash
# Provides Helm 3, or Helm 4 with --v4, in DIR (default: the cache directory) and prints DIR.
# It installs the conda-forge package if it can, and otherwise compiles Helm with Go 1.24 or later.
# Concurrent callers wait for the first one.
#
# Usage: lab/helm/build.sh [--v4] [DIR]
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
# shellcheck source=lab/setup/cache.sh
. ../setup/cache.sh
setup=$PWD/../setup
prebuilt=3.19.0
version=3.19.5 # as in go.mod
module=helm.sh/helm/v3
kubernetes=(pkg/lint/rules pkg/chartutil)
if [ "${1:-}" = --v4 ]; then
  shift
  cd v4
  prebuilt=4.0.5
  version=4.0.5
  module=helm.sh/helm/v4
  kubernetes=(pkg/chart/v2/lint/rules internal/chart/v3/lint/rules pkg/chart/common)
fi
dir=${1:-$cache/helm-${version%.*}}

compile() {
  "$setup/packages.sh" go
  rm -f "$dir"/.helm.[0-9]* # left by an interrupted build
  echo "Compiling Helm $version into $dir (a few minutes)" >&2
  local package flags="-X $module/internal/version.version=v$version -X $module/internal/version.gitTreeState=clean"
  # The Kubernetes version that Helm assumes without a cluster.
  for package in "${kubernetes[@]}"; do
    flags="$flags -X $module/$package.k8sVersionMajor=1 -X $module/$package.k8sVersionMinor=34"
  done
  CGO_ENABLED=0 GOFLAGS=-mod=readonly go_build "$dir" -trimpath -ldflags "-s -w $flags" -o "$dir/.helm.$$" "$module/cmd/helm"
  mv "$dir/.helm.$$" "$dir/helm" # atomic, so that Ctrl-C leaves no partial binary
}

if [ ! -x "$dir/helm" ]; then
  mkdir -p "$dir"
  exec 9>"$dir/.lock"
  flock 9
  [ -x "$dir/helm" ] || "$setup/conda.sh" "$dir" "kubernetes-helm=$prebuilt" 9>&- || compile 9>&-
fi
echo "$dir"
