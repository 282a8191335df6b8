{{- $fullname := include "metallb.fullname" . }}
{{- $monitor := .Values.prometheus.serviceMonitor }}
{{- $pods := .Values.prometheus.podMonitor }}
{{- range $component := list "controller" "speaker" }}
{{- if (index $.Values $component).enabled }}
{{- $pod := dict "root" $ "component" $component }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $fullname }}-{{ $component }}-monitor-service
  namespace: {{ $.Release.Namespace }}
  labels:
    name: {{ $fullname }}-{{ $component }}-monitor-service
    {{- include "metallb.labels" $ | nindent 4 }}
    app.kubernetes.io/component: {{ $component }}
  {{- with (index $monitor $component).annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: ClusterIP
  clusterIP: None
  selector:
    {{- include "metallb.selectorLabels" $ | nindent 4 }}
    app.kubernetes.io/component: {{ $component }}
  ports:
  - name: {{ include "metallb.metricsServicePort" $pod }}
    port: {{ include "metallb.metricsPort" $pod }}
    targetPort: {{ include "metallb.metricsPodPort" $pod }}
    protocol: TCP
{{- if $monitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $fullname }}-{{ $component }}-monitor
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- with (index $monitor $component).additionalLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- include "metallb.labels" $ | nindent 4 }}
    app.kubernetes.io/component: {{ $component }}
  {{- with (index $monitor $component).annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  jobLabel: {{ (index $monitor $component).jobLabel | default $monitor.jobLabel | quote }}
  namespaceSelector:
    matchNames: [{{ $.Release.Namespace }}]
  selector:
    matchLabels:
      name: {{ $fullname }}-{{ $component }}-monitor-service
  endpoints:
  - port: {{ include "metallb.metricsServicePort" $pod }}
    honorLabels: true
    {{- include "metallb.scrape" $monitor | nindent 4 }}
    {{- if include "metallb.metricsOverHttps" $pod }}
    scheme: https
    bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
    {{- with (index $monitor $component).tlsConfig }}
    tlsConfig:
      {{- toYaml . | nindent 6 }}
    {{- end }}
    {{- end }}
{{- end }}
{{- if $pods.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $fullname }}-{{ $component }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- with $pods.additionalLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- include "metallb.labels" $ | nindent 4 }}
    app.kubernetes.io/component: {{ $component }}
  {{- with $pods.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  jobLabel: {{ $pods.jobLabel | quote }}
  namespaceSelector:
    matchNames: [{{ $.Release.Namespace }}]
  selector:
    matchLabels:
      {{- include "metallb.selectorLabels" $ | nindent 6 }}
      app.kubernetes.io/component: {{ $component }}
  podMetricsEndpoints:
  - port: {{ include "metallb.metricsPodPort" $pod }}
    path: /metrics
    {{- include "metallb.scrape" $pods | nindent 4 }}
    {{- if include "metallb.metricsOverHttps" $pod }}
    scheme: https
    # A PodMonitor cannot refer to token or certificate files.
    authorization:
      credentials:
        name: {{ $fullname }}-metrics-reader
        key: token
    {{- with omit ($pods.tlsConfig | default (index $monitor $component).tlsConfig) "caFile" "certFile" "keyFile" }}
    tlsConfig:
      {{- toYaml . | nindent 6 }}
    {{- end }}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if and .Values.prometheus.rbacPrometheus (include "metallb.monitored" .) }}
{{- $why := "is empty, but prometheus.serviceMonitor or prometheus.podMonitor is enabled. Set prometheus.serviceAccount and prometheus.namespace to the name and namespace of the Prometheus ServiceAccount, or set prometheus.rbacPrometheus to false" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $fullname }}-prometheus
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [pods, services, endpoints]
  verbs: [get, list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}-prometheus
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $fullname }}-prometheus
subjects:
- kind: ServiceAccount
  name: {{ required (printf "prometheus.serviceAccount %s" $why) .Values.prometheus.serviceAccount }}
  namespace: {{ required (printf "prometheus.namespace %s" $why) .Values.prometheus.namespace }}
{{- end }}
