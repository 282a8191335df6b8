#!/usr/bin/env bash
# Stores the image for one CPU architecture, and its SBOM, as target/release/images/ARCHITECTURE.{tar,cdx.json}.
# The image for the host's architecture is the one from `make image`. An image for the other architecture is
# cross-built, unless one from the same commit is already there, for example from a build without emulation.
# The host's image from `make native` is stored as native-ARCHITECTURE, if an official toolchain compiled it.
#
# Usage: release/image.sh [ARCHITECTURE]
#   ARCHITECTURE  amd64 or arm64; default: the host's
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
host=$(dpkg --print-architecture)
architecture=${1:-$host}
images=target/release/images
commit=$(release/commit.sh)
output=target/image
if [ "$architecture" != "$host" ]; then
  [[ $commit == *-dirty ]] || [ "$commit" != "$(cat "$images/$architecture.commit" 2>/dev/null)" ] || exit 0
  lab/setup/packages.sh image emulation
  output=$output-$architecture
  PROCESSOR=$architecture image/build.sh
fi
mkdir -p "$images"
version=$(lab/setup/version.sh)
cp "$output/metallb-java-$version.tar" "$images/$architecture.tar"
cp "$output/metallb-java-$version.cdx.json" "$images/$architecture.cdx.json"
echo "$commit" >"$images/$architecture.commit"

native=target/native/metallb-java-$version
[ "$architecture" = "$host" ] && [ "$commit" = "$(cat "$native.commit" 2>/dev/null)" ] || exit 0
if grep -q ^SUBSTITUTE= target/native/compiled/release; then
  echo "omitting $native.tar, which the substitute for GraalVM compiled: set GRAALVM_HOME and run make native" >&2
  exit
fi
for suffix in tar cdx.json commit; do cp "$native.$suffix" "$images/native-$architecture.$suffix"; done
