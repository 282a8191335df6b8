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

{{/*
Takes the root. Returns the port on which the MetalLB that this release replaces required a token, unless the values
turn that off. MetalLB's workloads have the names of its chart or of its manifests. Once they are replaced, an annotation
on ours keeps the port for later upgrades.
*/}}
{{- define "metallb.inheritedMetricsPort" -}}
{{- $port := "" -}}
{{- if ne (toString .Values.prometheus.secureMetrics) "false" -}}
{{- range $kind, $component := dict "Deployment" "controller" "DaemonSet" "speaker" -}}
{{- $own := lookup "apps/v1" $kind $.Release.Namespace (printf "%s-%s" (include "metallb.fullname" $) $component) -}}
{{- with $own | default (lookup "apps/v1" $kind $.Release.Namespace $component) -}}
{{- $port = dig "metadata" "annotations" "metallb.io/inherited-metrics-port" $port . -}}
{{- if and (include "metallb.runsMetalLb" .spec.template) (or $own (eq (dig "metadata" "labels" "app" "" .spec.template) "metallb")) -}}
{{- range .spec.template.spec.containers }}{{ range .ports -}}
{{- if eq (toString .name) "metricshttps" }}{{ $port = .containerPort }}{{ end -}}
{{- end }}{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $port -}}
{{- end -}}

{{/*
Takes the root, and applies the inherited port to .Values. A port other than the default wins. Sets .inheritsMetrics for
the notes if the user's values alone would serve the metrics differently.
*/}}
{{- define "metallb.inheritMetrics" -}}
{{- $prometheus := .Values.prometheus -}}
{{- with include "metallb.inheritedMetricsPort" . -}}
{{- $requested := include "metallb.metricsEndpoints" $ -}}
{{- $_ := set $prometheus "secureMetrics" true -}}
{{- if eq (int $prometheus.metricsPort) 7472 }}{{ $_ := set $prometheus "metricsPort" (int .) }}{{ end -}}
{{- $_ := set $ "inheritsMetrics" (ne $requested (include "metallb.metricsEndpoints" $)) -}}
{{- end -}}
{{- end -}}

{{/* Takes the root, and lists the name and number of each component's metrics port. */}}
{{- define "metallb.metricsEndpoints" -}}
{{- range $component := list "controller" "speaker" -}}
{{- $pod := dict "root" $ "component" $component }}
{{ include "metallb.metricsPodPort" $pod }}:{{ include "metallb.metricsPort" $pod | int }}
{{- end -}}
{{- end -}}

{{- define "metallb.workloadAnnotations" -}}
{{- with include "metallb.inheritedMetricsPort" . -}}
annotations:
  metallb.io/inherited-metrics-port: {{ quote . }}
{{- end -}}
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
