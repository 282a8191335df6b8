#!/usr/bin/env bash
# Fails if a class in the directories' jars needs a JDK module that image/modules.txt does not list.
#
# Usage: image/modules.sh JDK DIRECTORY...
set -euo pipefail
list=$(dirname "${BASH_SOURCE[0]}")/modules.txt
jdk=$1
shift
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

for directory in "$@"; do cp "$directory"/*.jar "$work"; done
# pcap4j's module descriptor requires its dependencies under outdated module names, which jdeps cannot resolve.
for jar in "$work"/pcap4j-core-*.jar; do
  mkdir "$work/pcap4j"
  (cd "$work/pcap4j" && "$jdk/bin/jar" -xf "$jar" && find . -name module-info.class -delete)
  rm "$jar"
done
dependencies=$("$jdk/bin/jdeps" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 --multi-release 25 --ignore-missing-deps \
  --module-path "$work" -s "$work"/*.jar "$work/pcap4j") || { echo "$dependencies" >&2; exit 1; }
needed=$(sed -n 's/.* -> //p' <<<"$dependencies" | grep -E '^(java|jdk)\.' | sort -u)

included=$(grep '^[a-z]' "$list" | sort)
excluded=$(sed -n 's/^- //p' "$list")
missing=$(comm -23 <(echo "$needed") <(printf '%s\n' "$included" "$excluded" | sort -u))
if [ -n "$missing" ]; then
  echo "add these required modules to image/modules.txt, as included or excluded: $(paste -sd' ' <<<"$missing")" >&2
  exit 1
fi
