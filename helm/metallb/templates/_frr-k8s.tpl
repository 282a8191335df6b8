{{/* Finds what is left of the frr-k8s that MetalLB's chart installed. Without access to a cluster, it finds nothing. */}}

{{/* Returns the name label of this release's frr-k8s Pods, or an empty string if none remains. */}}
{{- define "metallb.frrK8sName" -}}
{{- $name := "" -}}
{{- range (lookup "v1" "Pod" .Release.Namespace "").items -}}
{{- $labels := .metadata.labels | default dict -}}
{{- if and (eq (get $labels "app.kubernetes.io/component") "frr-k8s") (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) -}}
{{- $name = get $labels "app.kubernetes.io/name" -}}
{{- end -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{/*
Lists the FRRConfigurations that MetalLB did not create, one per line, if this release owns their CRD. MetalLB creates
one for each node even in a cluster without BGP.
*/}}
{{- define "metallb.userFrrConfigurations" -}}
{{- $crd := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "frrconfigurations.frrk8s.metallb.io" -}}
{{- if include "metallb.ownedByRelease" (dict "root" . "object" $crd) -}}
{{- range (lookup "frrk8s.metallb.io/v1beta1" "FRRConfiguration" "" "").items -}}
{{- if ne .metadata.name (printf "metallb-%s" (dig "spec" "nodeSelector" "matchLabels" "kubernetes.io/hostname" "" .)) -}}
{{- printf "\n  FRRConfiguration %s/%s" .metadata.namespace .metadata.name -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Rejects an upgrade that would delete frr-k8s, and with it the BGP sessions of all nodes at once. */}}
{{- define "metallb.validateFrrK8s" -}}
{{- $daemonSets := list -}}
{{- if .Release.IsUpgrade }}{{ $daemonSets = (lookup "apps/v1" "DaemonSet" .Release.Namespace "").items }}{{ end -}}
{{- range $daemonSets -}}
{{- if and (eq (dig "metadata" "labels" "app.kubernetes.io/component" "" .) "frr-k8s") (include "metallb.ownedByRelease" (dict "root" $ "object" .)) -}}
{{- $peers := "" -}}
{{- range (lookup "metallb.io/v1beta2" "BGPPeer" $.Release.Namespace "").items -}}
{{- $peers = printf "%s\n  BGPPeer %s/%s" $peers .metadata.namespace .metadata.name -}}
{{- end -}}
{{- $configurations := include "metallb.userFrrConfigurations" $ -}}
{{- if or $peers $configurations -}}
{{- $lines := list (printf "this upgrade would delete the DaemonSet %s and stop BGP on all nodes at once. Nothing was changed." .metadata.name) -}}
{{- with $peers -}}
{{- $lines = append $lines (printf "These peers would have no routes until a new speaker runs:%s" .) -}}
{{- end -}}
{{- with $configurations -}}
{{- $lines = append $lines (printf "These objects will lose their effect, because metallb-java does not read them. Back them up, and replace what they provide:%s" .) -}}
{{- end -}}
{{- fail (printf `%s
To keep the routes, follow "Migrate from frr-k8s" in docs/guides/migration-bgp.md:
  1. Delete the DaemonSet, but not its Pods:
       kubectl -n %s delete daemonset %s --cascade=orphan
  2. Repeat this upgrade with --set speaker.updateStrategy.type=OnDelete, and without --wait or --atomic.
  3. On one node at a time, delete the speaker Pod, wait until the new one is ready, and delete the frr-k8s Pod.
` (join "\n" $lines) $.Release.Namespace .metadata.name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
