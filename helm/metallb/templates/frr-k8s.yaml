{{- /*
Keeps the parts of frr-k8s that are still in use. Without its service account, roles and CRDs, an frr-k8s Pod continues
to advertise outdated routes, and without its ConfigMap, it cannot start after a reboot. It does not need its webhook.
*/ -}}
{{- $candidates := list }}
{{- $crds := list }}
{{- $name := include "metallb.frrK8sName" . }}
{{- if $name }}
{{- $crds = list "frrnodestates" "frrk8sconfigurations" }}
{{- $rbac := "rbac.authorization.k8s.io/v1" }}
{{- range $kind, $version := dict "ServiceAccount" "v1" "ConfigMap" "v1" "Role" $rbac "RoleBinding" $rbac "ClusterRole" $rbac "ClusterRoleBinding" $rbac }}
{{- range (lookup $version $kind (hasPrefix "Cluster" $kind | ternary "" $.Release.Namespace) "").items }}
{{- if eq (dig "metadata" "labels" "app.kubernetes.io/name" "" .) $name }}{{ $candidates = append $candidates . }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- /* MetalLB's speakers write FRRConfigurations, and deleting the CRD would delete the user's too. */}}
{{- if or $name (include "metallb.migrating" .) (include "metallb.userFrrConfigurations" .) }}
{{- $crds = append $crds "frrconfigurations" }}
{{- end }}
{{- range $crds }}
{{- $candidates = append $candidates (lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" (printf "%s.frrk8s.metallb.io" .)) }}
{{- end }}
{{- range $candidates }}
{{- if include "metallb.ownedByRelease" (dict "root" $ "object" .) }}
---
{{ set (pick . "apiVersion" "kind" "data" "rules" "roleRef" "subjects" "spec") "metadata" (pick .metadata "name" "namespace" "labels") | toYaml }}
{{- end }}
{{- end }}
