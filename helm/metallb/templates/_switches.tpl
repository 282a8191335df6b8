{{/* What is on: each gives a text that is empty for "no". */}}

{{- define "metallb.gossips" -}}
{{- if and .Values.speaker.enabled .Values.speaker.memberlist.enabled }}yes{{ end -}}
{{- end -}}

{{- define "metallb.speaksBgp" -}}
{{- if and .Values.speaker.enabled .Values.speaker.bgp.enabled }}yes{{ end -}}
{{- end -}}

{{/*
The kind is frr-k8s's, and Helm refuses to install over an object of somebody else. One of this release stays in it, also when it came with the
frr-k8s in MetalLB's chart. Without a cluster to look into only the values tell.
*/}}
{{- define "metallb.definesSessionState" -}}
{{- if .Values.crds.bgpSessionState -}}
{{- with lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "bgpsessionstates.frrk8s.metallb.io" -}}
{{- $owner := .metadata.annotations | default dict -}}
{{- if and (eq (get $owner "meta.helm.sh/release-name") $.Release.Name) (eq (get $owner "meta.helm.sh/release-namespace") $.Release.Namespace) }}yes{{ end -}}
{{- else -}}
{{- if not (.Values.frrk8s | default dict).external }}yes{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "metallb.webhooks" -}}
{{- if and .Values.controller.enabled (ne (.Values.controller.webhookMode | default "enabled") "disabled") }}yes{{ end -}}
{{- end -}}

{{/* Of the controller: 0 = off. */}}
{{- define "metallb.statusPagePort" -}}
{{- $port := .Values.controller.statusPagePort -}}
{{- kindIs "invalid" $port | ternary 7480 $port | int -}}
{{- end -}}

{{- define "metallb.hasStatusPage" -}}
{{- if and .Values.controller.enabled (ne (.Values.controller.webhookMode | default "enabled") "onlywebhook") (ne (include "metallb.statusPagePort" .) "0") }}yes{{ end -}}
{{- end -}}

{{- define "metallb.hasObjects" -}}
{{- if and .Values.controller.enabled (ne (.Values.controller.webhookMode | default "enabled") "onlywebhook") (gt (len (include "metallb.objects" . | fromJsonArray)) 0) }}yes{{ end -}}
{{- end -}}

{{- define "metallb.monitored" -}}
{{- if or .Values.prometheus.serviceMonitor.enabled .Values.prometheus.podMonitor.enabled }}yes{{ end -}}
{{- end -}}

{{- define "metallb.securedMetrics" -}}
{{- if or (include "metallb.metricsOverHttps" (dict "root" . "component" "controller")) (include "metallb.metricsOverHttps" (dict "root" . "component" "speaker")) }}yes{{ end -}}
{{- end -}}
