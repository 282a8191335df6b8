#!/usr/bin/env bash
# Prints the image's SBOM (CycloneDX JSON): the Maven libraries, the Java runtime and the base image's Debian packages.
#
# Usage: image/sbom.sh LIBRARIES.cdx.json RUNTIME NAME [PACKAGES]
#   RUNTIME   the directory with the JDK's release file
#   NAME      the image name
#   PACKAGES  a file with lines "name version architecture source source-version"; omit it for a custom base image
set -euo pipefail
libraries=$1 runtime=$2 image=$3 packages=${4:-/dev/null}
java_version=$(sed -n 's/^JAVA_RUNTIME_VERSION="\(.*\)"/\1/p' "$runtime/release")
vendor=$(sed -n 's/^IMPLEMENTOR="\(.*\)"/\1/p' "$runtime/release")
jq --arg image "$image" --arg java "$java_version" --arg vendor "$vendor" --rawfile packages "$packages" \
  --arg time "$(date -u -d "@$SOURCE_DATE_EPOCH" +%FT%TZ)" '
  .metadata.timestamp = $time
  | .metadata.component = {type: "container", name: $image, "bom-ref": $image}
  | del(.serialNumber, .dependencies)
  | .components += [{type: "platform", name: "OpenJDK", version: $java, supplier: {name: $vendor}, "bom-ref": "openjdk"}]
  | .components += [$packages | split("\n")[] | select(length > 0) | split(" ")
      | {type: "library", name: .[0], version: .[1],
         purl: "pkg:deb/debian/\(.[0])@\(.[1])?arch=\(.[2])&distro=debian-13\(if .[3] then "&upstream=\(.[3])@\(.[4])" else "" end)"}
      | . + {"bom-ref": .purl}]
' "$libraries"
