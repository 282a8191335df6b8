#!/usr/bin/env bash
# Publishes the multi-architecture images and the chart, and writes the release files to target/release/files.
# It never overwrites a published version, so a second run changes nothing and an interrupted run can be repeated.
# Tags are pushed last, so a tag never refers to an incomplete upload.
#
# Environment:
#   REGISTRY           registry and path, such as registry.example/you
#   REGISTRY_USER, REGISTRY_PASSWORD
#                      credentials; default: the existing skopeo and helm logins, or anonymous access
#   PLAIN_HTTP=1       for a registry without TLS
#   FILES_URL          download URL of the release files, for the kubectl plugin's manifest
#   TAG                the Git tag being published; rejected unless it matches the version
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
log() { printf '%s\n' "$*" >&2; }
version=$(lab/setup/version.sh)
registry=${REGISTRY:-}
[[ $registry =~ ^[a-z0-9.-]+(:[0-9]+)?(/[a-z0-9._-]+)*$ ]] \
  || { log "REGISTRY=$registry is invalid: use a lowercase host and path, such as registry.example/you"; exit 2; }
[ "${TAG:-v$version}" = "v$version" ] \
  || { log "TAG=$TAG does not match version $version: use v$version, or run make version VERSION=${TAG#v}"; exit 2; }

work=$PWD/target/release
files=$work/files
image=$registry/metallb-java
chart=$registry/metallb
architectures=(amd64 arm64)
rm -rf "$work/store" "$work/pushed"
mkdir -p "$files"
find "$files" -type f ! -name ADVISORIES.md -delete
export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-1767225600}
helm=$(lab/helm/build.sh)/helm

for architecture in "${architectures[@]}"; do
  [ -e "$work/images/$architecture.tar" ] \
    || { log "no $architecture image in $work/images: run make release-images"; exit 2; }
done

tls=() plain=()
if [ -n "${PLAIN_HTTP:-}" ]; then
  tls=(--tls-verify=false)
  plain=(--plain-http)
fi
credentials=()
if [ -n "${REGISTRY_USER:-}" ]; then
  credentials=(--authfile "$work/login.json")
  trap 'rm -f "$work/login.json"' EXIT
  skopeo login "${tls[@]}" "${credentials[@]}" --username "$REGISTRY_USER" --password-stdin \
    "${registry%%/*}" <<<"${REGISTRY_PASSWORD:-}" >/dev/null
  export HELM_REGISTRY_CONFIG=$work/login.json
fi

# Prints the digest of the published version, or nothing if the registry does not have it.
published() { # published NAME
  local error
  if error=$(skopeo inspect --raw "${tls[@]}" "${credentials[@]}" "docker://$1:$version" 2>&1 >"$work/manifest"); then
    sha256sum "$work/manifest" | cut -d ' ' -f 1
  elif ! grep -qiE 'manifest unknown|name unknown|not found' <<<"$error"; then
    log "$1:$version: $error"
    return 1
  fi
}

# Records the published digest, which the release workflow attests.
record_digest() { # record_digest NAME
  local digest
  digest=$(published "$1")
  [ -n "$digest" ] || { log "$1:$version is missing from the registry after the push"; exit 1; }
  echo "$1 sha256:$digest" >>"$work/pushed"
}

in_store() { buildah --root "$work/store" --runroot "$work/store.run" "$@"; }
push_image() { # push_image NAME PREFIX ARCHITECTURE...
  local architecture list=metallb-$$
  in_store manifest create "$list" >/dev/null
  for architecture in "${@:3}"; do
    in_store manifest add "$list" "oci-archive:$2$architecture.tar" >/dev/null
  done
  in_store manifest push --quiet --all "${tls[@]}" "${credentials[@]}" "$list" "docker://$1:$version" >/dev/null
  rm -rf "$work/store" "$work/store.run"
}

# Publishes the archives PREFIX + ARCHITECTURE.tar under one name, and adds their SBOMs to the release files.
publish_image() { # publish_image NAME PREFIX ARCHITECTURE...
  local architecture digest
  digest=$(published "$1")
  if [ -n "$digest" ]; then
    log "$1:$version is already published; to publish changes, run make version VERSION=... first"
  else
    log "pushing $1:$version (${*:3})"
    push_image "$@"
  fi
  record_digest "$1"
  for architecture in "${@:3}"; do
    [ ! -e "$2$architecture.cdx.json" ] || cp "$2$architecture.cdx.json" "$files/${1##*/}-$version-$architecture.cdx.json"
  done
}

publish_image "$image" "$work/images/" "${architectures[@]}"

native=()
for architecture in "${architectures[@]}"; do
  if cmp -s "$work/images/"{,native-}"$architecture.commit"; then
    native+=("$architecture")
  else
    log "no native $architecture image of this commit; to add one, run make native release-image with GraalVM on $architecture"
  fi
done
[ ${#native[@]} -eq 0 ] || publish_image "$image-native" "$work/images/native-" "${native[@]}"

digest=$(published "$chart")
if [ -n "$digest" ]; then
  log "$chart:$version is already published"
  "$helm" pull "oci://$chart" --version "$version" "${plain[@]}" --destination "$files" >/dev/null
else
  PROCESSORS="${architectures[*]}" lab/helm/repository.sh "$files" "$image:$version" "$version" >/dev/null
  log "pushing $chart:$version"
  "$helm" push "$files/metallb-$version.tgz" "oci://$registry" "${plain[@]}" >/dev/null 2>"$work/log" \
    || { cat "$work/log" >&2; exit 1; }
fi
"$helm" repo index "$files"
record_digest "$chart"

kubectl=$(lab/apiserver/build.sh)/kubectl
write_manifest() { # write_manifest BASE FILE
  "$kubectl" kustomize "$1" | sed "s|localhost/metallb-java:$version|$image:$version|" >"$files/$2"
  grep -q "image: $image:$version" "$files/$2" || { log "$2 does not refer to $image:$version"; exit 1; }
}
write_manifest deploy install.yaml
write_manifest deploy/native metallb-native.yaml
write_manifest deploy/native-https metallb-native-https.yaml
"$kubectl" kustomize deploy/migration >"$files/metallb-migration.yaml" # only roles and bindings, so no image
plugin/krew.sh "$files" "$version"
(cd "$files" && sha256sum -- * >"$work/sums" && mv "$work/sums" SHA256SUMS)
log "published; install with: helm install metallb oci://$chart -n metallb-system --create-namespace --wait"
