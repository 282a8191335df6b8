{{- /*
CRDs are kept on uninstall, even in a release upgraded from MetalLB, because deleting a CRD deletes all of its objects.
They have no instance label, because Argo CD would then track them and prune them despite the keep policy.
*/ -}}
{{- if .Values.crds.enabled }}
{{- $labels := regexReplaceAll "(?m)^app.kubernetes.io/instance: .*\n" (include "metallb.labels" .) "" }}
{{- $metadata := printf "metadata:\n  annotations:\n    helm.sh/resource-policy: keep\n  labels:\n    %s\n" ($labels | nindent 4 | trim) }}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
{{- $definition := $.Files.Get $path | replace "\nmetadata:\n" (printf "\n%s" $metadata) }}
{{- if and (contains "bgppeers" $path) (include "metallb.webhooks" $) }}
{{- $definition = $definition | replace "\n  versions:\n" (printf "\n  %s\n  versions:\n" (include "metallb.conversion" $ | trim | nindent 2 | trim)) }}
{{- end }}
{{- if or (not (contains "bgpsessionstates" $path)) (include "metallb.definesSessionState" $) }}
---
{{ $definition }}
{{- end }}
{{- end }}
{{- end }}
{{- /*
Matches MetalLB's conversion webhook. An apply cannot change it to "strategy: None": the fields that MetalLB's
controller wrote would remain, and the API server would reject the result.
*/}}
{{- define "metallb.conversion" }}
conversion:
  strategy: Webhook
  webhook:
    clientConfig:
      service:
        name: metallb-webhook-service
        namespace: {{ .Release.Namespace }}
        path: /convert
        port: 443
    conversionReviewVersions: [v1]
{{- end }}
