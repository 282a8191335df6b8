#!/usr/bin/env bash
# Prints the sizes of an image's layers and largest parts as Markdown tables. 1 MB is 1,000,000 bytes.
#
# Usage: image/contents.sh ARCHIVE
set -euo pipefail
archive=$1
context=$(dirname "$archive")/context
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tar -xf "$archive" -C "$work"

blob() { echo "$work/blobs/${1/://}"; }
digests() { grep -o '"digest":"sha256:[0-9a-f]*"' "$1" | cut -d '"' -f 4; }
manifest=$(blob "$(digests "$work/index.json" | head -n 1)")
mapfile -t layers < <(digests "$manifest" | tail -n +2)

megabytes() { awk -v bytes="$1" 'BEGIN { printf "%.1f", bytes / 1000000 }'; }
unpacked() { gzip -dc "$1" | tar -tv | awk '$1 !~ /^h/ { sum += $3 } END { print sum + 0 }'; }
size_of() { find "$@" -type f -printf '%s\n' | awk '{ sum += $1 } END { print sum + 0 }'; }

packed_sum=0
unpacked_sum=0
echo '| Layer | Unpacked (MB) | Compressed (MB) |'
echo '|---|---|---|'
for i in "${!layers[@]}"; do
  file=$(blob "${layers[$i]}")
  bytes=$(unpacked "$file")
  case $((${#layers[@]} - i)) in
    1) layer='AOT caches' ;;
    2) layer='project jars and start scripts' ;;
    3) layer=libraries ;;
    4) layer='Java runtime' ;;
    *) layer=base ;;
  esac
  [ "$bytes" -gt 0 ] || continue
  unpacked_sum=$((unpacked_sum + bytes))
  packed=$(stat -c %s "$file")
  packed_sum=$((packed_sum + packed))
  echo "| $layer | $(megabytes "$bytes") | $(megabytes "$packed") |"
done
echo "| total | $(megabytes "$unpacked_sum") | $(megabytes "$packed_sum") |"
echo
echo '| Part | Size (MB) |'
echo '|---|---|'
echo "| JVM (libjvm.so) | $(megabytes "$(size_of "$context/java/lib/server")") |"
echo "| JDK classes | $(megabytes "$(size_of "$context/java/lib/modules")") |"
echo "| Kubernetes client and its model | $(megabytes "$(size_of "$context/libraries" -name 'kubernetes-*')") |"
echo "| other libraries | $(megabytes "$(size_of "$context/libraries" ! -name 'kubernetes-*')") |"
echo "| project jars | $(megabytes "$(size_of "$context/components" -name '*.jar')") |"
echo "| controller AOT cache | $(megabytes "$(size_of "$context/aot/controller.aot")") |"
echo "| speaker AOT cache | $(megabytes "$(size_of "$context/aot/speaker.aot")") |"
