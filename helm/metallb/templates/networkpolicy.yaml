{{- if .Values.networkpolicies.enabled }}
{{- if .Values.networkpolicies.defaultDeny }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
{{- if and .Values.controller.enabled .Values.speaker.enabled }}
# The Pod of helm test lists the Pods and, unless they use HTTPS, reads their metrics.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "metallb.fullname" . }}-test
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "metallb.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: test
  policyTypes: [Egress]
  egress:
  - ports:
    - port: {{ .Values.networkpolicies.apiPort }}
      protocol: TCP
    {{- if and .Values.prometheus.metricsPort (not (include "metallb.securedMetrics" .)) }}
    - port: {{ .Values.prometheus.metricsPort }}
      protocol: TCP
    {{- end }}
---
{{- end }}
{{- end }}
{{- if .Values.controller.enabled }}
# There is no policy for the speakers, because NetworkPolicies do not apply to Pods that use host networking.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: controller
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "metallb.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: controller
  policyTypes: [Ingress, Egress]
  ingress:
  - ports:
    - port: {{ include "metallb.metricsPodPort" (dict "root" . "component" "controller") }}
      protocol: TCP
    - port: health
      protocol: TCP
    {{- if include "metallb.webhooks" . }}
    - port: webhook-server
      protocol: TCP
    {{- end }}
  egress:
  - ports:
    - port: {{ .Values.networkpolicies.apiPort }}
      protocol: TCP
{{- end }}
{{- end }}
