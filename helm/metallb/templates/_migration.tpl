{{/* Detects a migration from MetalLB. Without access to a cluster, as in Argo CD, only migration.enabled decides. */}}

{{/*
Takes a Pod or a Pod template. Names and labels do not change in a migration, and images can be mirrored, but only
metallb-java's Pods have METALLB_NAMESPACE or a port named "health".
*/}}
{{- define "metallb.runsMetalLb" -}}
{{- if not (regexMatch `"name":"(METALLB_NAMESPACE|health)"` (toJson .spec.containers)) }}yes{{ end -}}
{{- end -}}

{{/* Lists the images of this release's Pods and Pod templates that still run MetalLB, one per line. */}}
{{- define "metallb.remainingImages" -}}
{{- $fullname := include "metallb.fullname" . -}}
{{- $pods := (lookup "v1" "Pod" .Release.Namespace "").items | default list -}}
{{- range $kind, $component := dict "Deployment" "controller" "DaemonSet" "speaker" -}}
{{- with lookup "apps/v1" $kind $.Release.Namespace (printf "%s-%s" $fullname $component) -}}
{{- $pods = append $pods .spec.template -}}
{{- end -}}
{{- end -}}
{{- range $pods -}}
{{- $labels := .metadata.labels | default dict -}}
{{- if and (eq (get $labels "app.kubernetes.io/name") (include "metallb.name" $))
  (eq (get $labels "app.kubernetes.io/instance") $.Release.Name)
  (has (get $labels "app.kubernetes.io/component") (list "controller" "speaker"))
  (not (has (dig "status" "phase" "" .) (list "Succeeded" "Failed")))
  (include "metallb.runsMetalLb" .) -}}
{{- range .spec.containers }}{{ printf "%s\n" .image }}{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Returns "yes" if the release keeps what MetalLB's Pods need. */}}
{{- define "metallb.migrating" -}}
{{- if kindIs "bool" .Values.migration.enabled -}}
{{- if .Values.migration.enabled }}yes{{ end -}}
{{- else if include "metallb.remainingImages" . -}}
yes
{{- end -}}
{{- end -}}
