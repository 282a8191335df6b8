#!/usr/bin/env bash
# Creates a chart repository that any web server can serve: DIR/metallb-VERSION.tgz and DIR/index.yaml.
#
# Usage: [PROCESSORS="amd64 arm64"] lab/helm/repository.sh DIR [IMAGE] [VERSION]
#   IMAGE       the default of image.repository and image.tag, as repository or repository:tag
#   VERSION     the chart version
#   PROCESSORS  the CPU architectures that IMAGE supports; Pods are not scheduled on nodes with other ones
set -euo pipefail
[ $# -ge 1 ] || { echo "usage: [PROCESSORS=\"amd64 arm64\"] $0 DIR [IMAGE] [VERSION]" >&2; exit 2; }
dir=$1 image=${2:-} version=${3:-}
read -rd '' -a processors <<<"${PROCESSORS:-}" || true # read returns 1 at the end of the input
for processor in "${processors[@]}"; do
  case "$processor" in
    386 | amd64 | arm | arm64 | loong64 | mips64le | ppc64le | riscv64 | s390x) ;;
    *)
      echo "$0: PROCESSORS: \"$processor\" is not a CPU architecture. Use values of the label kubernetes.io/arch, such as amd64 or arm64, separated by spaces." >&2
      exit 2
      ;;
  esac
done
if [ ${#processors[@]} -gt 0 ] && [ -z "$image" ]; then
  echo "$0: PROCESSORS lists the CPU architectures of IMAGE, but IMAGE is not set. Set it, or unset PROCESSORS." >&2
  exit 2
fi
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
helm=$("$root/lab/helm/build.sh")/helm

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
export HELM_CACHE_HOME=$copy/cache HELM_CONFIG_HOME=$copy/config HELM_DATA_HOME=$copy/data
cp -r "$root/helm/metallb" "$copy/metallb"
if [ -n "$image" ]; then
  repository=$image tag=
  # A colon after the last slash starts the tag. An earlier one belongs to a port.
  case "${image##*/}" in
    *@*) ;; # a digest replaces the tag
    *:*) repository=${image%:*} tag=${image##*:} ;;
  esac
  sed -i -e "s|^  repository: localhost/metallb-java$|  repository: $repository|" -e "0,/^  tag: \"\"$/s||  tag: \"$tag\"|" "$copy/metallb/values.yaml" \
    "$copy/metallb/files/default-values.yaml"
  for file in values.yaml files/default-values.yaml; do
    grep -qx "  repository: $repository" "$copy/metallb/$file" || { echo "$0: $file has no image.repository to replace" >&2; exit 1; }
  done
fi
[ ${#processors[@]} -eq 0 ] || printf '%s\n' "${processors[@]}" >>"$copy/metallb/files/processors"
mkdir -p "$dir"
"$helm" package "$copy/metallb" --destination "$dir" ${version:+--version "$version"} >/dev/null
"$helm" repo index "$dir"
echo "$dir: $(cd "$dir" && ls -- *.tgz | tr '\n' ' ')and index.yaml; serve the directory, then: helm repo add metallb URL"
