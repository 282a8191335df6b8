#!/usr/bin/env bash
# Packages the plugin for a release: the script, an archive with the script and the license, and a Krew manifest.
#
# Usage: plugin/krew.sh DIRECTORY VERSION
# FILES_URL   where the release's files will be published. Without it, install with
#             kubectl krew install --manifest=krew.yaml --archive=ARCHIVE
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
directory=$1 version=$2 url=${FILES_URL:-https://files.example}
archive=kubectl-metallb-$version.tar.gz
cp "$here/kubectl-metallb" "$directory/kubectl-metallb"
tar --create --sort=name --owner=0 --group=0 --numeric-owner --mtime="@${SOURCE_DATE_EPOCH:-1767225600}" --mode=go-w \
  -C "$here" kubectl-metallb -C .. LICENSE | gzip -n >"$directory/$archive"
sum=$(sha256sum "$directory/$archive" | cut -d ' ' -f 1)
cat >"$directory/krew.yaml" <<YAML
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: metallb
spec:
  version: v$version
  homepage: $url
  shortDescription: Inspect and troubleshoot metallb-java
  description: |
    Lists LoadBalancer Services, address pools and nodes, explains why a Service is pending
    or unreachable, moves IPs between nodes, and opens the status page of metallb-java.
  platforms:
  - selector:
      matchExpressions:
      - {key: os, operator: In, values: [linux, darwin]}
    uri: $url/$archive
    sha256: $sum
    bin: kubectl-metallb
    files:
    - {from: kubectl-metallb, to: .}
    - {from: LICENSE, to: .}
YAML
