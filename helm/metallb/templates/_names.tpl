{{/* Names and labels. Users depend on the workload names and selectors, so those must not change. */}}

{{- define "metallb.name" -}}
{{- .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" -}}
{{- end -}}

{{/* Returns the release name if it contains the chart name, and <release>-<chart> otherwise. */}}
{{- define "metallb.fullname" -}}
{{- $name := .Values.nameOverride | default .Chart.Name -}}
{{- $both := contains $name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $name) -}}
{{- .Values.fullnameOverride | default $both | trunc 63 | trimSuffix "-" -}}
{{- end -}}

{{- define "metallb.selectorLabels" -}}
app.kubernetes.io/name: {{ include "metallb.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "metallb.labels" -}}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{ include "metallb.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

{{/* Returns the ServiceAccount name for {root, component}, or "default" if none is created or named. */}}
{{- define "metallb.serviceAccountName" -}}
{{- $account := (index .root.Values .component).serviceAccount -}}
{{- $made := printf "%s-%s" (include "metallb.fullname" .root) .component -}}
{{- $account.name | default (ternary $made "default" $account.create) -}}
{{- end -}}

{{/* Name of the Secret that holds the gossip key. The controller creates it. */}}
{{- define "metallb.secretName" -}}
{{- .Values.speaker.secretName | default (printf "%s-memberlist" (include "metallb.fullname" .)) | trunc 63 | trimSuffix "-" -}}
{{- end -}}

{{/* Name of the ConfigMap that holds the pools and advertisements from the values. */}}
{{- define "metallb.objectsName" -}}
{{- include "metallb.fullname" . }}-values-objects
{{- end -}}
