{{/* Helpers for serving and scraping the metrics of {root, component}. */}}

{{/*
Returns the name of the Secret with the metrics certificate. MetalLB's charts 0.13 to 0.15 set it under "prometheus",
where it applies only together with secureMetricsPort. Chart 0.16 sets it under "tls".
*/}}
{{- define "metallb.metricsSecret" -}}
{{- $key := printf "%sMetricsTLSSecret" .component -}}
{{- $old := index .root.Values.prometheus $key | default "" -}}
{{- index .root.Values.tls $key | default (ternary $old "" (not (empty .root.Values.prometheus.secureMetricsPort))) -}}
{{- end -}}

{{/*
Returns "yes" if metrics are served over HTTPS, either because a certificate Secret is set or because the values request
it. MetalLB 0.16 serves only HTTPS, so a copy of its default values counts as a request. Ports 9120 and 9121 identify
such a copy, because no older chart uses both.
*/}}
{{- define "metallb.metricsOverHttps" -}}
{{- $prometheus := .root.Values.prometheus -}}
{{- $copied := and (eq (int $prometheus.metricsPort) 9120) (eq (int (.root.Values.speaker.frr | default dict).metricsPort) 9121) -}}
{{- $asked := kindIs "bool" $prometheus.secureMetrics | ternary $prometheus.secureMetrics (or $copied (not (empty $prometheus.secureMetricsPort))) -}}
{{- if or $asked (include "metallb.metricsSecret" .) }}yes{{ end -}}
{{- end -}}

{{- define "metallb.metricsPort" -}}
{{- $prometheus := .root.Values.prometheus -}}
{{- $secure := and (include "metallb.metricsOverHttps" .) $prometheus.secureMetricsPort -}}
{{- ternary $prometheus.secureMetricsPort $prometheus.metricsPort (not (empty $secure)) -}}
{{- end -}}

{{/* Names of the metrics port in the Pods and in the Service. Users' monitors and policies refer to these names. */}}
{{- define "metallb.metricsPodPort" -}}
{{- include "metallb.metricsOverHttps" . | empty | ternary "monitoring" "metricshttps" -}}
{{- end -}}

{{- define "metallb.metricsServicePort" -}}
{{- include "metallb.metricsOverHttps" . | empty | ternary "metrics" "metricshttps" -}}
{{- end -}}

{{- define "metallb.metricsVolume" -}}
{{- with include "metallb.metricsSecret" . }}
- name: metrics-certs
  secret:
    secretName: {{ . }}
{{- end }}
{{- end -}}

{{- define "metallb.metricsMount" -}}
{{- if include "metallb.metricsSecret" . }}
- name: metrics-certs
  mountPath: /etc/metrics
  readOnly: true
{{- end }}
{{- end -}}

{{/* Renders the endpoint settings that ServiceMonitors and PodMonitors have in common. */}}
{{- define "metallb.scrape" -}}
{{- with ne .interval "0" | ternary .interval "" }}
{{- /* MetalLB's schema requires an integer, but the Prometheus Operator accepts only a duration with a unit. */}}
interval: {{ . }}{{ if regexMatch "^[0-9]+$" . }}s{{ end }}
{{- end }}
{{- with .metricRelabelings }}
metricRelabelings:
{{- toYaml . | nindent 0 }}
{{- end }}
{{- with .relabelings }}
relabelings:
{{- toYaml . | nindent 0 }}
{{- end }}
{{- end -}}
