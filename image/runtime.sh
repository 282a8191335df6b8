#!/usr/bin/env bash
# Links the image's Java runtime from the modules in image/modules.txt, with their license texts in legal/.
#
# Usage: image/runtime.sh JDK OUTPUT [PACKAGE.deb]
#   JDK          provides jlink and, without PACKAGE.deb, the modules
#   PACKAGE.deb  Debian's JDK package for another CPU architecture; its jmods are linked instead
set -euo pipefail
jdk=$1 output=$2 package=${3:-}
modules=$(grep '^[a-z]' "$(dirname "${BASH_SOURCE[0]}")/modules.txt" | paste -sd,)

module_path=()
if [ -n "$package" ]; then
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  dpkg-deb --fsys-tarfile "$package" | tar -x -C "$work" --wildcards '*/jmods/*'
  module_path=(--module-path "$work"/usr/lib/jvm/*/jmods)
  version=$(dpkg-deb -f "$package" Version)
  supplier=Debian
else
  version=$(sed -n 's/^JAVA_RUNTIME_VERSION="\(.*\)"/\1/p' "$jdk/release")
  supplier=$(sed -n 's/^IMPLEMENTOR="\(.*\)"/\1/p' "$jdk/release")
fi
if [ -z "$version" ] || [ -z "$supplier" ]; then
  echo "$jdk/release lacks JAVA_RUNTIME_VERSION or IMPLEMENTOR, which the SBOM needs: set JAVA_HOME to another JDK" >&2
  exit 2
fi

# Stripping the line numbers of JDK classes saves 6 MB, and 1 MB in each AOT cache.
"$jdk/bin/jlink" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 "${module_path[@]}" --add-modules "$modules" \
  --strip-java-debug-attributes --no-header-files --no-man-pages --compress zip-6 --output "$output"

# jlink records only JAVA_VERSION and MODULES. The SBOM and vulnerability scanners need the exact build.
printf 'IMPLEMENTOR="%s"\nJAVA_RUNTIME_VERSION="%s"\n' "$supplier" "$version" >>"$output/release"

# The JDK loads cacerts at the first TLS handshake even if a CA is configured. It loads jssecacerts only if none is.
mv "$output/lib/security/cacerts" "$output/lib/security/jssecacerts"
