{{- if .Values.rbac.create }}
{{- $fullname := include "metallb.fullname" . }}
{{- if .Values.controller.enabled }}
{{- $account := include "metallb.serviceAccountName" (dict "root" . "component" "controller") }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}:controller
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [services, namespaces, nodes]
  verbs: [list, watch]
# During a migration, MetalLB's controller runs with this role until its replacement is ready. It uses update.
- apiGroups: [""]
  resources: [services/status]
  verbs: [patch, update]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch{{ if include "metallb.hasStatusPage" . }}, list, watch{{ end }}]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
{{- if include "metallb.webhooks" . }}
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations]
  resourceNames: [metallb-webhook-configuration]
  verbs: [get, list, watch, patch]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [bgppeers.metallb.io]
  verbs: [get, list, watch, patch]
# Used to check whether another installation runs in the namespace of an object under review.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [metallb-controller]
  verbs: [get]
{{- end }}
{{- include "metallb.reviewRules" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $fullname }}:controller
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $fullname }}:controller
subjects:
- kind: ServiceAccount
  name: {{ $account }}
  namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $fullname }}-controller
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
rules:
- apiGroups: [metallb.io]
  resources: [ipaddresspools, l2advertisements]
  verbs: [list, watch{{ if include "metallb.hasObjects" . }}, create, patch, delete{{ end }}]
- apiGroups: [metallb.io]
  resources: [ipaddresspools/status]
  verbs: [patch]
- apiGroups: [metallb.io]
  resources: [configurationstates]
  verbs: [list, watch, create]
- apiGroups: [metallb.io]
  resources: [configurationstates/status]
  verbs: [patch]
{{- if include "metallb.hasStatusPage" . }}
- apiGroups: [metallb.io]
  resources: [servicel2statuses, servicebgpstatuses, bgppeers, bgpadvertisements]
  verbs: [list, watch]
- apiGroups: [frrk8s.metallb.io]
  resources: [bgpsessionstates]
  verbs: [list, watch]
{{- else }}
# Used to confirm which node announces an IP before its home node moves.
- apiGroups: [metallb.io]
  resources: [servicel2statuses]
  verbs: [list]
{{- end }}
{{- if include "metallb.webhooks" . }}
- apiGroups: [metallb.io]
  resources: [bgppeers, bgpadvertisements, communities]
  verbs: [list]
{{- end }}
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch, create, patch]
{{- if or (include "metallb.webhooks" .) (include "metallb.gossipEnabled" .) }}
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
{{- end }}
{{- if include "metallb.webhooks" . }}
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [metallb-webhook-cert]
  verbs: [get, list, watch, patch]
{{- end }}
{{- if include "metallb.gossipEnabled" . }}
# Patch removes the owner reference that MetalLB and earlier releases set.
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [{{ include "metallb.secretName" . }}]
  verbs: [get, patch]
{{- end }}
# Used to detect a conflicting controller in the namespace and wait for its Pods to terminate.
- apiGroups: [apps]
  resources: [deployments]
  verbs: [list]
# Used to report nodes that have no speaker.
- apiGroups: [apps]
  resources: [daemonsets]
  verbs: [list]
# Used for both checks above, and to find the nodes that have a ready speaker.
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch]
# Used to detect a leftover ConfigMap from a MetalLB version before 0.13.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [config]
  verbs: [get]
# Used to detect leftover pools of MetalLB 0.13.
- apiGroups: [metallb.io]
  resources: [addresspools]
  verbs: [list]
{{- if include "metallb.hasObjects" . }}
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [{{ include "metallb.objectsName" . }}]
  verbs: [list, watch]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}-controller
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $fullname }}-controller
subjects:
- kind: ServiceAccount
  name: {{ $account }}
  namespace: {{ .Release.Namespace }}
{{- end }}
{{- if .Values.speaker.enabled }}
{{- $account := include "metallb.serviceAccountName" (dict "root" . "component" "speaker") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}:speaker
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [services, nodes]
  verbs: [list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
{{- if include "metallb.gossipEnabled" . }}
# Used while standing in for a node, to check that its kubelet still renews the node Lease.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]
{{- end }}
{{- include "metallb.reviewRules" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $fullname }}:speaker
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $fullname }}:speaker
subjects:
- kind: ServiceAccount
  name: {{ $account }}
  namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $fullname }}-speaker
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
{{- if include "metallb.gossipEnabled" . }}
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [{{ include "metallb.secretName" . }}]
  verbs: [get]
{{- end }}
- apiGroups: [metallb.io]
  resources: [ipaddresspools, l2advertisements]
  verbs: [list, watch]
- apiGroups: [metallb.io]
  resources: [servicel2statuses]
  verbs: [list, watch, create, patch, delete]
- apiGroups: [metallb.io]
  resources: [servicel2statuses/status]
  verbs: [patch]
- apiGroups: [metallb.io]
  resources: [configurationstates]
  verbs: [list, watch, create]
- apiGroups: [metallb.io]
  resources: [configurationstates/status]
  verbs: [patch]
{{- if include "metallb.bgpEnabled" . }}
- apiGroups: [metallb.io]
  resources: [bgppeers, bgpadvertisements, communities, bfdprofiles]
  verbs: [list, watch]
# Used at shutdown to check whether another speaker will run on the node.
- apiGroups: [apps]
  resources: [daemonsets]
  resourceNames: [{{ $fullname }}-speaker]
  verbs: [get]
# Used to read BGPPeer passwords. The Secret names are not known at install time.
- apiGroups: [""]
  resources: [secrets]
  verbs: [list, watch]
- apiGroups: [metallb.io]
  resources: [servicebgpstatuses]
  verbs: [list, watch, create, patch, delete]
- apiGroups: [metallb.io]
  resources: [servicebgpstatuses/status]
  verbs: [patch]
- apiGroups: [frrk8s.metallb.io]
  resources: [bgpsessionstates]
  verbs: [list, watch, create, patch, delete]
- apiGroups: [frrk8s.metallb.io]
  resources: [bgpsessionstates/status]
  verbs: [patch]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}-speaker
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $fullname }}-speaker
subjects:
- kind: ServiceAccount
  name: {{ $account }}
  namespace: {{ .Release.Namespace }}
{{- end }}
{{- end }}
{{- define "metallb.reviewRules" -}}
{{- if include "metallb.securedMetrics" . }}
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
{{- end }}
{{- end }}
