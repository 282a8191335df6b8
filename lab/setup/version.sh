#!/usr/bin/env bash
# Prints the project's version from the root pom.xml. With VERSION, it sets the version in all files that have it.
#
# Usage: lab/setup/version.sh [VERSION]
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
version=$(sed -n 's:^  <version>\(.*\)</version>$:\1:p' pom.xml | head -n 1)
if [ $# -eq 0 ]; then
  echo "$version"
  exit
fi
[[ $1 =~ ^[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.-]+)?$ ]] || { echo "VERSION=$1: must be a semantic version, such as 1.2.3 or 1.2.3-rc.1" >&2; exit 2; }
poms=(pom.xml)
while read -r module; do poms+=("$module/pom.xml"); done < <(sed -n 's:^ *<module>\(.*\)</module>$:\1:p' pom.xml)
sed -i "0,/<version>${version//./\\.}</s//<version>$1</" "${poms[@]}"
sed -i -E "s/^(version|appVersion): .*/\1: $1/" helm/metallb/Chart.yaml
sed -i -E "s/(image\.version=)\"[^\"]*\"/\1\"$1\"/" Dockerfile image/Containerfile
sed -i "s/^VERSION=.*/VERSION=$1/" plugin/kubectl-metallb
sed -i -E "s|^(image: .*):.*|\1:$1|" lab/cluster/original/values.yaml
echo "$1"
