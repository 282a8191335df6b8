#!/bin/bash
# Runs the soak tests in list.txt and writes their results to target/soak/results.md. Each test's output goes to
# target/soak/NAME.log.
#
# Usage: lab/soak/soak.sh [PREFIX...]
#   PREFIX  selects the tests whose names start with it; default: all tests
set -u
cd "$(dirname "$0")/../.." || exit 2
page=target/soak/results.md
mkdir -p target/soak
[ -e "$page" ] || echo '# Soak test results' >"$page"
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

# Removes the test's previous section from the page and appends the new one.
publish() { # publish NAME TEXT
  local rest
  rest=$(awk -v start="## $1" '$0 == start {skip = 1; next} /^## / {skip = 0} !skip' "$page")
  printf '%s\n\n## %s\n\n%s\n' "$rest" "$1" "$2" >"$page"
}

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
    outcome="**failed**"
    failed=1
  fi
  took=$((SECONDS - start))
  results=$(sed -n 's/^.*soak: /- /p' "target/soak/$name.log")
  echo "$name: $outcome in $((took / 60)) min $((took % 60)) s, see target/soak/$name.log"
  publish "$name" "${description^}. With version $version, the test $outcome in $((took / 60)) min $((took % 60)) s.

\`${command#\$MVN }\`

${results:-The test printed no results.}"
done <lab/soak/list.txt
exit $failed
