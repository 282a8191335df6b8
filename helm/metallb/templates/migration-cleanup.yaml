{{- /*
Deletes the roles of migration.yaml when the migration is over. Helm does that itself, unless the upgrade that created
them failed: it compares with the last deployed revision, which is then MetalLB's. Helm deletes an existing object before
it creates a hook with the same name, and deletes the hook afterwards. The hooks grant nothing.
*/ -}}
{{- if and .Release.IsUpgrade .Values.rbac.create (not (include "metallb.migrating" .)) }}
{{- $api := "rbac.authorization.k8s.io" }}
{{- $hook := dict "helm.sh/hook" "post-upgrade" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- range $component := list "controller" "speaker" }}
{{- $name := printf "%s:%s-migration" (include "metallb.fullname" $) $component }}
{{- range $kind, $namespace := dict "ClusterRole" "" "Role" $.Release.Namespace }}
{{- $live := lookup (printf "%s/v1" $api) $kind $namespace $name }}
{{- if include "metallb.ownedByRelease" (dict "root" $ "object" $live) }}
{{- $metadata := set (pick $live.metadata "name" "namespace") "annotations" $hook }}
---
apiVersion: {{ $api }}/v1
kind: {{ $kind }}
metadata:
  {{- toYaml $metadata | nindent 2 }}
---
apiVersion: {{ $api }}/v1
kind: {{ $kind }}Binding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef:
  apiGroup: {{ $api }}
  kind: {{ $kind }}
  name: {{ $name }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
