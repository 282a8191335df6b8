{{/* Pod settings shared by the controller and the speaker. Each helper takes {root, component}. */}}

{{- define "metallb.command" -}}
command: [{{ (index .root.Values .component).command | default (printf "/%s" .component) | quote }}]
{{- end -}}

{{/* Flags that both components accept. */}}
{{- define "metallb.arguments" -}}
{{- $values := .root.Values -}}
{{- $own := index $values .component -}}
- --port={{ include "metallb.metricsPort" . }}
{{- with $own.logLevel }}
- --log-level={{ . }}
{{- end }}
{{- with $values.loadBalancerClass }}
- --lb-class={{ . }}
{{- end }}
{{- with include "metallb.tlsMinVersion" . }}
- --tls-min-version={{ . }}
{{- end }}
{{- with include "metallb.tlsCipherSuites" . }}
- --tls-cipher-suites={{ . }}
{{- end }}
{{- with $values.tls.curvePreferences }}
- --tls-curve-preferences={{ . }}
{{- end }}
{{- if include "metallb.metricsSecret" . }}
- --metrics-cert-dir=/etc/metrics
{{- else if include "metallb.metricsOverHttps" . }}
- --metrics-secure
{{- end }}
{{- with include "metallb.healthPort" . }}
{{- if ne . "17472" }}
- --health-probe-port={{ . }}
{{- end }}
{{- end }}
{{- with include "metallb.healthHost" . }}
- --health-probe-bind-address={{ . }}
{{- end }}
{{- end -}}

{{/* MetalLB's charts up to 0.15 set these two values under "controller", and default to TLS 1.2. */}}
{{- define "metallb.tlsMinVersion" -}}
{{- $old := .root.Values.controller -}}
{{- .root.Values.tls.minVersion | default $old.tlsMinVersion | default (empty $old.tlsCipherSuites | ternary "" "VersionTLS12") -}}
{{- end -}}

{{- define "metallb.tlsCipherSuites" -}}
{{- .root.Values.tls.cipherSuites | default .root.Values.controller.tlsCipherSuites | default "" -}}
{{- end -}}

{{/* Renders the user's labels for a workload and its Pods, except those that selectors depend on. */}}
{{- define "metallb.userLabels" -}}
{{- $fixed := list "app.kubernetes.io/name" "app.kubernetes.io/instance" "app.kubernetes.io/component" "app" "component" -}}
{{- range $key, $value := (index .root.Values .component).labels }}
{{- if not (has $key $fixed) }}
{{ $key }}: {{ $value | quote }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "metallb.podMetadata" -}}
{{- $own := index .root.Values .component -}}
{{- $scraped := .root.Values.prometheus.scrapeAnnotations -}}
{{- if or $scraped $own.podAnnotations -}}
annotations:
  {{- if $scraped }}
  prometheus.io/scrape: "true"
  prometheus.io/port: {{ include "metallb.metricsPort" . | quote }}
  {{- if include "metallb.metricsOverHttps" . }}
  prometheus.io/scheme: https
  {{- end }}
  {{- end }}
  {{- with $own.podAnnotations }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{ end -}}
labels:
  {{- with include "metallb.userLabels" . | trim }}{{ . | nindent 2 }}{{ end }}
  {{- include "metallb.selectorLabels" .root | nindent 2 }}
  app.kubernetes.io/component: {{ .component }}
  app: metallb
  component: {{ .component }}
{{- end -}}

{{/* Renders the scheduling constraints and image pull secrets. */}}
{{- define "metallb.placement" -}}
{{- $own := index .root.Values .component -}}
{{- with .root.Values.imagePullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $own.runtimeClassName }}
runtimeClassName: {{ . | quote }}
{{- end }}
{{- with $own.priorityClassName }}
priorityClassName: {{ . | quote }}
{{- end }}
nodeSelector:
  kubernetes.io/os: linux
  {{- with omit ($own.nodeSelector | default dict) "kubernetes.io/os" }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- with include "metallb.affinity" . }}
affinity:
  {{- . | nindent 2 }}
{{- end }}
{{- end -}}

{{/*
Renders the user's affinity. If the image supports only some CPU architectures, that requirement is added to every node
selector term, because a node has to match only one term.
*/}}
{{- define "metallb.affinity" -}}
{{- $affinity := deepCopy ((index .root.Values .component).affinity | default dict) -}}
{{- with include "metallb.architectures" . -}}
{{- $processor := dict "key" "kubernetes.io/arch" "operator" "In" "values" (splitList "," .) -}}
{{- $nodes := $affinity.nodeAffinity | default dict -}}
{{- $required := $nodes.requiredDuringSchedulingIgnoredDuringExecution | default dict -}}
{{- range $required.nodeSelectorTerms -}}
{{- /* An empty term matches no node and must stay empty. */ -}}
{{- if and . (or .matchExpressions .matchFields) -}}
{{- $_ := set . "matchExpressions" (append (.matchExpressions | default list) $processor) -}}
{{- end -}}
{{- end -}}
{{- if not $required.nodeSelectorTerms -}}
{{- $_ := set $required "nodeSelectorTerms" (list (dict "matchExpressions" (list $processor))) -}}
{{- end -}}
{{- $_ := set $nodes "requiredDuringSchedulingIgnoredDuringExecution" $required -}}
{{- $_ := set $affinity "nodeAffinity" $nodes -}}
{{- end -}}
{{- with $affinity }}{{ toYaml . }}{{ end -}}
{{- end -}}

{{/* Returns the ports configured for the enabled probes, keyed by probe name. */}}
{{- define "metallb.healthPorts" -}}
{{- $own := index .root.Values .component -}}
{{- $ports := dict -}}
{{- range $name := list "livenessProbe" "readinessProbe" "startupProbe" -}}
{{- $probe := index $own $name -}}
{{- if and $probe.enabled $probe.port -}}{{- $_ := set $ports $name (int $probe.port) -}}{{- end -}}
{{- end -}}
{{- toYaml $ports -}}
{{- end -}}

{{- define "metallb.healthPort" -}}
{{- include "metallb.healthPorts" . | fromYaml | values | first | default 17472 -}}
{{- end -}}

{{/*
Returns the health endpoint's bind address. The speaker uses host networking, so it binds to loopback, which the local
kubelet can reach. An empty result means all of the Pod's addresses.
*/}}
{{- define "metallb.healthHost" -}}
{{- if eq .component "speaker" }}127.0.0.1{{ end -}}
{{- end -}}

{{- define "metallb.probes" -}}
{{- $own := index .root.Values .component -}}
{{- range $name, $path := dict "livenessProbe" "/healthz" "readinessProbe" "/readyz" "startupProbe" "/healthz" }}
{{- $probe := index $own $name | default dict }}
{{- if $probe.enabled }}
{{ $name }}:
  httpGet:
    path: {{ $path }}
    port: health
    {{- with include "metallb.healthHost" $ }}
    host: {{ . }}
    {{- end }}
  {{- omit $probe "enabled" "port" | toYaml | nindent 2 }}
{{- end }}
{{- end }}
{{- end -}}
