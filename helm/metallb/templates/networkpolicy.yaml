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
