{{/*
Returns the pools and advertisements from the values (top level or under "spec") as a JSON array. They are not part of
the release, because Helm cannot resolve their kinds before the release's CRDs exist and would delete the pools on
uninstall.
*/}}
{{- define "metallb.objects" -}}
{{- $objects := list -}}
{{- $below := .Values.spec | default dict -}}
{{- range $key, $kind := dict "ipAddressPools" "IPAddressPool" "l2Advertisements" "L2Advertisement" -}}
{{- $names := dict -}}
{{- range $item := concat (index $.Values $key | default list) (index $below $key | default list) -}}
{{- $name := include "metallb.toString" $item.name -}}
{{- if hasKey $names $name -}}
{{- fail (printf "%s: the name %q is used twice; give each %s a unique name (check both the top-level list and the list under \"spec\")" $key $name $kind) -}}
{{- end -}}
{{- $_ := set $names $name true -}}
{{- $metadata := dict "name" $name "namespace" $.Release.Namespace -}}
{{- with $item.labels -}}{{- $_ := set $metadata "labels" . -}}{{- end -}}
{{- with $item.annotations -}}{{- $_ := set $metadata "annotations" . -}}{{- end -}}
{{- $spec := omit $item "name" "labels" "annotations" | deepCopy -}}
{{- include "metallb.dropNulls" $spec -}}
{{- $objects = append $objects (dict "apiVersion" "metallb.io/v1beta1" "kind" $kind "metadata" $metadata "spec" $spec) -}}
{{- end -}}
{{- end -}}
{{- toPrettyJson $objects -}}
{{- end -}}

{{/* Recursively removes null keys from a map, in place, because the API server would reject them. */}}
{{- define "metallb.dropNulls" -}}
{{- range $key, $value := . -}}
{{- if kindIs "invalid" $value -}}
{{- $_ := unset $ $key -}}
{{- else if kindIs "map" $value -}}
{{- include "metallb.dropNulls" $value -}}
{{- else if kindIs "slice" $value -}}
{{- range $value -}}{{- if kindIs "map" . -}}{{- include "metallb.dropNulls" . -}}{{- end -}}{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
