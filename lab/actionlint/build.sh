#!/usr/bin/env bash
# Provides actionlint, which checks GitHub Actions workflows, in DIR (default: the cache directory) and prints DIR.
# It installs the conda-forge package if it can, and otherwise compiles actionlint with Go 1.24 or later.
# Concurrent callers wait for the first one.
#
# Usage: lab/actionlint/build.sh [DIR]
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
version=1.7.11
dir=${1:-${XDG_CACHE_HOME:-$HOME/.cache}/metallb-java/actionlint-$version}

compile() {
  command -v go >/dev/null || { echo "$0: actionlint is missing. Put micromamba, mamba, conda or Go 1.24 or later on the PATH." >&2; exit 2; }
  rm -f "$dir"/.actionlint.[0-9]* # left by an interrupted build
  echo "Compiling actionlint $version into $dir" >&2
  CGO_ENABLED=0 GOFLAGS=-mod=readonly go build -trimpath -ldflags '-s -w' -o "$dir/.actionlint.$$" github.com/rhysd/actionlint/cmd/actionlint
  mv "$dir/.actionlint.$$" "$dir/actionlint" # atomic, so that Ctrl-C leaves no partial binary
}

if [ ! -x "$dir/actionlint" ]; then
  mkdir -p "$dir"
  exec 9>"$dir/.lock"
  flock 9
  [ -x "$dir/actionlint" ] || ../setup/conda.sh "$dir" "actionlint=$version" 9>&- || compile 9>&-
fi
echo "$dir"
