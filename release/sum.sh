#!/usr/bin/env bash
# Adds or updates the checksum of one release file in the SHA256SUMS file next to it.
# Does nothing if SHA256SUMS does not exist yet, because `make release` writes all checksums.
#
# Usage: release/sum.sh FILE
set -euo pipefail
cd "$(dirname "$1")"
name=$(basename "$1")
[ -e SHA256SUMS ] || exit 0
others=$(grep -v "  $name\$" SHA256SUMS || true)
sum=$(sha256sum -- "$name")
printf '%s\n' "$others" "$sum" | sed '/^$/d' | LC_ALL=C sort -k 2 >.sums
mv .sums SHA256SUMS
