#!/usr/bin/env bash
# Builds the lab's helper images without a registry, as the OCI archives pause.tar and echo.tar in the cache directory,
# and prints that directory. It rebuilds them when their sources change.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
# shellcheck source=lab/setup/cache.sh
. ../../setup/cache.sh
sources=$(cat go.mod build.sh ./*/main.go | sha256sum | cut -c1-12)
dir=$cache/cluster-images-$sources
[ -f "$dir/echo.tar" ] && { echo "$dir"; exit 0; }
../../setup/packages.sh go
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export CGO_ENABLED=0 GOFLAGS=-mod=readonly
mkdir -p "$dir"
go_build "$work" -trimpath -ldflags '-s -w' -o "$work/" ./archive ./echo ./pause
for name in pause echo; do # echo is last, because its archive marks the cache as complete
  "$work/archive" "localhost/metallb-java-lab/$name:1" "$work/$name" "$work/$name.tar"
  mv "$work/$name.tar" "$dir/$name.tar"
done
echo "$dir"
