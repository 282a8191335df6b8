#!/usr/bin/env bash
# Builds the lab's helper images without a registry, as the OCI archives pause.tar and echo.tar in the cache directory,
# and prints that directory. It rebuilds them when their sources change. Uses Go 1.24 or later from the PATH or from
# conda-forge.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
sources=$(cat go.mod build.sh ./*/main.go | sha256sum | cut -c1-12)
dir=${XDG_CACHE_HOME:-$HOME/.cache}/metallb-java/cluster-images-$sources
[ -f "$dir/echo.tar" ] && { echo "$dir"; exit 0; }
if ! command -v go >/dev/null; then
  toolchain=${dir%/*}/go
  mkdir -p "$toolchain"
  [ -x "$toolchain/go" ] || ../../setup/conda.sh "$toolchain" go-nocgo=1.24.13 \
    || { echo "$0: Go is missing. Put Go 1.24 or later, micromamba, mamba or conda on the PATH." >&2; exit 2; }
  PATH=$toolchain:$PATH
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export CGO_ENABLED=0 GOFLAGS=-mod=readonly
mkdir -p "$dir"
for name in pause echo; do # echo is last, because its archive marks the cache as complete
  go build -trimpath -ldflags '-s -w' -o "$work/$name" "./$name"
  go run ./archive "localhost/metallb-java-lab/$name:1" "$work/$name" "$work/$name.tar"
  mv "$work/$name.tar" "$dir/$name.tar"
done
echo "$dir"
