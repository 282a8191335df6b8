{{- /*
What MetalLB's Pods need until the last one is replaced. A MetalLB speaker that restarts without it joins gossip but
announces nothing, and the other speakers leave its IPs to it.
*/ -}}
{{- if include "metallb.migrating" . }}
{{- $fullname := include "metallb.fullname" . }}
{{- range $component, $roles := .Files.Get "files/metallb-rules.yaml" | fromYaml }}
{{- if and $.Values.rbac.create (index $.Values $component).enabled }}
{{- range $kind, $rules := $roles }}
{{- $metadata := dict "name" (printf "%s:%s-migration" $fullname $component) "labels" (include "metallb.labels" $ | fromYaml) }}
{{- if eq $kind "Role" }}{{ $_ := set $metadata "namespace" $.Release.Namespace }}{{ end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  {{- toYaml $metadata | nindent 2 }}
rules:
{{ toYaml $rules | replace "DEPLOYMENT" (printf "%s-controller" $fullname) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $kind }}
  name: {{ $metadata.name }}
subjects:
- kind: ServiceAccount
  name: {{ include "metallb.serviceAccountName" (dict "root" $ "component" $component) }}
  namespace: {{ $.Release.Namespace }}
{{- end }}
{{- end }}
{{- end }}
{{- /*
MetalLB's Pods mount or watch these objects of its chart, which Helm would delete. Each entry has the API version, kind,
namespace and name, and the field to copy. The Secret's data was never part of the release, so Helm leaves it alone.
*/}}
{{- range list
  (list "v1" "ConfigMap" .Release.Namespace (printf "%s-frr-startup" $fullname) "data")
  (list "v1" "Secret" .Release.Namespace "webhook-server-cert" "type")
  (list "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "addresspools.metallb.io" "spec") }}
{{- $live := lookup (index . 0) (index . 1) (index . 2) (index . 3) }}
{{- if include "metallb.ownedByRelease" (dict "root" $ "object" $live) }}
---
{{ set (pick $live "apiVersion" "kind" (last .)) "metadata" (pick $live.metadata "name" "namespace") | toYaml }}
{{- end }}
{{- end }}
{{- end }}
