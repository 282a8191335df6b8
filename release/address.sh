#!/usr/bin/env bash
# Writes into README and docs where this copy of the project is published, in place of the placeholder.
#
# Usage: release/address.sh REGISTRY
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
pages=(README.md docs/*/*.md)
sed -i -e "s|oci://[^ ]*/metallb\b|oci://$1/metallb|" -e '/^<!-- not published -->$/,/^<!-- end -->$/d' "${pages[@]}"
[ -z "$(git status --porcelain "${pages[@]}" 2>/dev/null)" ] || echo "README and docs name $1 now; commit them" >&2
