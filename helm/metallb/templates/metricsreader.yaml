{{- /*
Grants access to HTTPS metrics to the Prometheus ServiceAccount named in the values, and to a dedicated ServiceAccount
for PodMonitors, which need a token Secret in their own namespace.
*/ -}}
{{- $prometheus := .Values.prometheus }}
{{- if and (include "metallb.securedMetrics" .) (include "metallb.monitored" .) }}
{{- $name := printf "%s-metrics-reader" (include "metallb.fullname" .) }}
{{- $readers := list }}
{{- if $prometheus.rbacPrometheus }}
{{- $readers = append $readers (dict "kind" "ServiceAccount" "name" $prometheus.serviceAccount "namespace" $prometheus.namespace) }}
{{- end }}
{{- if $prometheus.podMonitor.enabled }}
{{- $readers = append $readers (dict "kind" "ServiceAccount" "name" $name "namespace" .Release.Namespace) }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
  annotations:
    kubernetes.io/service-account.name: {{ $name }}
type: kubernetes.io/service-account-token
---
{{- end }}
{{- if and .Values.rbac.create $readers }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "metallb.fullname" . }}:metrics-reader
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
rules:
- nonResourceURLs: [/metrics]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "metallb.fullname" . }}:metrics-reader
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "metallb.fullname" . }}:metrics-reader
subjects:
{{- toYaml $readers | nindent 0 }}
{{- end }}
{{- end }}
