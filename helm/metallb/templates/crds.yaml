{{- /* Kept when the release goes, and when it once was one of MetalLB's: a deleted CRD takes all its objects with it. */ -}}
{{- if .Values.crds.enabled }}
{{- $metadata := printf "metadata:\n  annotations:\n    helm.sh/resource-policy: keep\n  labels:\n    %s\n" (include "metallb.labels" . | nindent 4 | trim) }}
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
{{- /* As MetalLB has it. No apply can turn its webhook into "strategy: None": what its controller has written there stays, and is refused then. */}}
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
