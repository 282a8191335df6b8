{{- /* Roles for users. The roles of the controller and the speaker are in rbac.yaml. */ -}}
{{- if .Values.rbac.create }}
{{- $fullname := include "metallb.fullname" . }}
# Adds read access to the built-in view, edit and admin roles. BGPPeers are omitted because they can hold passwords.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}:view
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [metallb.io]
  resources:
  - bfdprofiles
  - bgpadvertisements
  - communities
  - configurationstates
  - ipaddresspools
  - l2advertisements
  - servicebgpstatuses
  - servicel2statuses
  verbs: [get, list, watch]
- apiGroups: [frrk8s.metallb.io]
  resources: [bgpsessionstates]
  verbs: [get, list, watch]
{{- if include "metallb.hasStatusPage" . }}
---
# For users of `kubectl metallb` and the status page. It is not bound or aggregated, because port forwarding to a
# speaker Pod reaches every loopback port of its node.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $fullname }}-plugin
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list]
# Port forwarding over WebSockets uses get, and over SPDY it uses create.
- apiGroups: [""]
  resources: [pods/portforward]
  verbs: [get, create]
# Used by `kubectl port-forward deployment/NAME`.
- apiGroups: [apps]
  resources: [deployments]
  resourceNames: [{{ $fullname }}-controller]
  verbs: [get]
# Used to wait for moves, and to show the state of the installation when the controller is down.
- apiGroups: [""]
  resources: [events]
  verbs: [list]
- apiGroups: [metallb.io]
  resources: [configurationstates, ipaddresspools, servicebgpstatuses, servicel2statuses]
  verbs: [list]
- apiGroups: [frrk8s.metallb.io]
  resources: [bgpsessionstates]
  verbs: [list]
{{- end }}
{{- end }}
