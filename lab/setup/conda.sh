#!/usr/bin/env bash
# Installs prebuilt packages from conda-forge and links their commands into DIR, keeping any that already exist. Exits
# with 1 if micromamba, mamba and conda are all missing, or if the installation fails.
#
# Usage: lab/setup/conda.sh DIR PACKAGE=VERSION...
set -euo pipefail
# shellcheck source=lab/setup/cache.sh
. "$(dirname "${BASH_SOURCE[0]}")/cache.sh"
dir=$(realpath "$1")
shift
conda=$(find_conda) || exit 1

echo "Installing $* from conda-forge into $dir" >&2
rm -rf "$dir/conda" # left by an interrupted installation
if ! "$conda" create --yes --quiet --prefix "$dir/conda" --override-channels --channel conda-forge "$@" >"$dir/conda.log" 2>&1; then
  echo "The installation failed; see $dir/conda.log" >&2
  rm -rf "$dir/conda"
  exit 1
fi
for command in "$dir"/conda/bin/*; do
  [ -e "$dir/${command##*/}" ] || ln -sf "$command" "$dir/"
done
