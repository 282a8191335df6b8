#!/bin/bash
# Runs the soak tests in list.txt and appends their results to target/soak/results.txt. Each test's output goes to
# target/soak/NAME.log.
#
# Usage: lab/soak/soak.sh [PREFIX...]
#   PREFIX  selects the tests whose names start with it; default: all tests
set -u
cd "$(dirname "$0")/../.." || exit 2
mkdir -p target/soak
failed=0
version=$(sed -n 's/^  <version>\(.*\)<.version>$/\1/p' pom.xml)

is_selected() { # is_selected NAME [PREFIX...]
  local name=$1 prefix
  shift
  (($# == 0)) && return 0
  for prefix in "$@"; do
    [[ $name == "$prefix"* ]] && return 0
  done
  return 1
}

trim() { sed -E 's/^ +| +$//g' <<<"$1"; }

while IFS='|' read -r name description command; do
  name=$(trim "$name")
  [[ -z $name || $name == \#* ]] && continue
  is_selected "$name" "$@" || continue
  description=$(trim "$description")
  command=$(trim "$command")
  echo "$name: $description"
  start=$SECONDS
  if (eval "${command//\$MVN/$MVN}") >"target/soak/$name.log" 2>&1 </dev/null; then
    outcome=passed
  else
    outcome=failed
    failed=1
  fi
  took=$((SECONDS - start))
  {
    echo "$name: $outcome with version $version in $((took / 60)) min $((took % 60)) s, see target/soak/$name.log"
    sed -n 's/^.*soak: /  /p' "target/soak/$name.log"
  } | tee -a target/soak/results.txt
done <lab/soak/list.txt
exit $failed
