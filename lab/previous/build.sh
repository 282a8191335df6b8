#!/usr/bin/env bash
# Builds the previous release for the upgrade and rollback tests, and prints the cache directory that contains it:
# chart/ and image.tar, which is named localhost/metallb-java:before. Does nothing if the release is already cached.
#
# The jars, start scripts and chart come from the release's commit. The current image scripts package them, because a
# release's own build takes much longer. docs/development/image.md lists the differences from the released image.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. lab/setup/cache.sh
commit=$(awk '!/^#/ && NF { commit = $2 } END { print commit }' lab/previous/releases.txt)
dir=$cache/release-$commit
[ ! -e "$dir/image.tar" ] || { echo "$dir"; exit; }
git cat-file -e "$commit^{commit}" 2>/dev/null \
  || { echo "$0: commit $commit is not in this clone: run git fetch --unshallow" >&2; exit 2; }
JAVA_HOME=$(lab/setup/jdk.sh)
export JAVA_HOME
source=$dir/source

build_jars() {
  # shellcheck disable=SC2086 # MAVEN_ARGS is a list
  (cd "$source" && MAVEN_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" \
    mvn -B -ntp -q ${MAVEN_ARGS:-} -T 2 package -pl controller,speaker -am \
    -Dmaven.test.skip=true -Danalysis=-Xdiags:compact)
}

build_image() {
  cp -pR image/*.sh image/{Containerfile,heap-dump,legal} "$source/image"
  cp LICENSE "$source"
  cp lab/setup/jdk.sh lab/setup/version.sh "$source/lab/setup"
  # Reuse the base image of `make image` if there is one.
  mkdir -p "$source/target/image"
  [ ! -e target/image/base.tar ] || cp -p target/image/base.* "$source/target/image"
  IMAGE=localhost/metallb-java:before TRAINING=minimal PROCESSOR='' "$source/image/build.sh"
}

mkdir -p "$dir"
exec 9>"$dir/.lock"
flock 9
if [ ! -e "$dir/image.tar" ]; then
  echo "building release $commit (a minute or two)" >&2
  rm -rf "$source" "$dir/chart"
  mkdir "$source"
  git archive "$commit" | tar -x -C "$source"
  trap 'tail -n 20 "$dir/log" >&2' EXIT
  (build_jars; build_image) >"$dir/log" 2>&1 9>&-
  trap - EXIT
  cp -r "$source/helm/metallb" "$dir/chart"
  mv "$source"/target/image/metallb-java-*.tar "$dir/image.tar"
  rm -rf "$source"
fi
echo "$dir"
