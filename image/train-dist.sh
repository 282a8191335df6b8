#!/usr/bin/env bash
# Creates the AOT caches in target/dist with the image's training run, unless they are up to date.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
if ! PATH=$PATH:/usr/sbin:/sbin ldconfig -p 2>/dev/null | grep -F libpcap.so >/dev/null; then
  echo "Skipping the AOT caches, so the components start more slowly: the training needs Linux and libpcap" >&2
  exit
fi
. image/common.sh
. image/training.sh
export JAVA_HOME=$jdk
work=$PWD/target
dist=$work/dist

# Like the start script, this identifies a file by its modification time.
describe() { cat "$jdk/release" && stat -c '%n %s %y' "$dist"/{controller,speaker}/{bin,lib,aot}/*; }

[ "$(describe 2>&1)" != "$(cat "$work/dist.trained" 2>/dev/null)" ] || exit 0
rm -rf "$dist"/{controller,speaker}/aot
mkdir "$dist"/{controller,speaker}/aot
TRAINING='' train "$dist"
describe >"$work/dist.trained"
