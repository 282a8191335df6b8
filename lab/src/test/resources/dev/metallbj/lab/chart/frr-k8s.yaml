{{- /* The kinds, names and labels of the frr-k8s objects in a release of MetalLB's chart. */ -}}
{{- $labels := "{app.kubernetes.io/name: frr-k8s, app.kubernetes.io/instance: metallb, app.kubernetes.io/component: frr-k8s}" }}
{{- range list "FRRConfiguration" "FRRNodeState" "FRRK8sConfiguration" }}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: {{ lower . }}s.frrk8s.metallb.io}
spec:
  group: frrk8s.metallb.io
  scope: Namespaced
  names: {kind: {{ . }}, plural: {{ lower . }}s}
  versions:
  - name: v1beta1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
{{- end }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: metallb-frr-k8s-controller, labels: {{ $labels }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: metallb-frr-k8s-frr-startup, labels: {{ $labels }}}
data: {daemons: bgpd=yes}
{{- range $kind, $resource := dict "ClusterRole" "frrconfigurations" "Role" "secrets" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata: {name: metallb-frr-k8s-controller, labels: {{ $labels }}}
rules: [{apiGroups: ["*"], resources: [{{ $resource }}], verbs: [watch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata: {name: metallb-frr-k8s-controller, labels: {{ $labels }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: metallb-frr-k8s-controller}
subjects: [{kind: ServiceAccount, name: metallb-frr-k8s-controller, namespace: metallb-system}]
{{- end }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: metallb-frr-k8s, labels: {{ $labels }}}
spec:
  selector: {matchLabels: {{ $labels }}}
  template:
    metadata: {labels: {{ $labels }}}
    spec:
      serviceAccountName: metallb-frr-k8s-controller
      containers: [{name: frr-k8s, image: quay.io/metallb/frr-k8s:v0.0.25}]
