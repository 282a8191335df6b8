#!/usr/bin/env bash
# Provides actionlint, which checks GitHub Actions workflows, in DIR (default: the cache directory) and prints DIR.
# It installs the conda-forge package if it can, and otherwise compiles actionlint with Go 1.24 or later.
# Concurrent callers wait for the first one.
#
# Usage: lab/actionlint/build.sh [DIR]
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
# shellcheck source=lab/setup/cache.sh
. ../setup/cache.sh
version=1.7.11
dir=${1:-$cache/actionlint-$version}

compile() {
  ../setup/packages.sh go
  rm -f "$dir"/.actionlint.[0-9]* # left by an interrupted build
  echo "Compiling actionlint $version into $dir" >&2
  CGO_ENABLED=0 GOFLAGS=-mod=readonly go_build "$dir" -trimpath -ldflags '-s -w' -o "$dir/.actionlint.$$" github.com/rhysd/actionlint/cmd/actionlint
  mv "$dir/.actionlint.$$" "$dir/actionlint" # atomic, so that Ctrl-C leaves no partial binary
}

if [ ! -x "$dir/actionlint" ]; then
  mkdir -p "$dir"
  exec 9>"$dir/.lock"
  flock 9
  [ -x "$dir/actionlint" ] || ../setup/conda.sh "$dir" "actionlint=$version" 9>&- || compile 9>&-
fi
echo "$dir"
