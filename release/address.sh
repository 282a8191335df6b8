#!/usr/bin/env bash
# Rewrites the README and the docs for a published release: the commands name the chart and the image in REGISTRY. It
# deletes the text from "<!-- not published -->" to "<!-- end -->", and shows the text from "<!-- published" to "-->".
#
# Usage: release/address.sh REGISTRY
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
pages=(README.md docs/*.md docs/*/*.md)
# Commands that build an image keep the placeholder registry, and an imported image needs the clone's chart.
sed -E -i \
  -e '/^<!-- not published -->$/,/^<!-- end -->$/d' \
  -e '/^<!-- published$/,/^-->$/{/^(<!-- published|-->)$/d}' \
  -e '/^## Install without a registry$/,/^## /b' \
  -e "s#(helm [a-z].* )(helm/metallb|oci://[^ ]*/metallb) #\1oci://$1/metallb #" \
  -e "s#oci://[^ ]*/metallb-java#oci://$1/metallb-java#" \
  -e "s#(repository: |newName: )[^ ]*/metallb-java#\1$1/metallb-java#" "${pages[@]}"
[ -z "$(git status --porcelain "${pages[@]}" 2>/dev/null)" ] \
  || echo "the README and the docs now refer to $1; commit the changes" >&2
