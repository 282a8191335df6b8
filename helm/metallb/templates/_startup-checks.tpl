{{/*
Checks the values with which a component cannot start and that values.schema.json cannot express. The components check
extraArgs and the TLS settings themselves. Takes {root, component}.
*/}}
{{- define "metallb.checkStartup" -}}
{{- $own := index .root.Values .component -}}
{{- include "metallb.checkMemoryLimit" . -}}
{{- if and (eq .component "speaker") $own.securityContext.runAsNonRoot -}}
{{- fail "speaker.securityContext.runAsNonRoot is true, but the speaker must run as root to use NET_RAW. Remove this value" -}}
{{- end -}}
{{- /* A custom command or extraArgs can override the values. */ -}}
{{- if and (has $own.command (list "" (printf "/%s" .component))) (not (regexMatch "port|webhook-mode|failover-time" (toJson $own.extraArgs))) -}}
{{- include "metallb.checkPorts" . -}}
{{- if eq .component "speaker" }}{{ include "metallb.checkFailoverTime" $own.failoverTime }}{{ end -}}
{{- end -}}
{{- end -}}

{{/* The minimum is that of the start-jvm script. A limit of 0 means no limit. */}}
{{- define "metallb.checkMemoryLimit" -}}
{{- with include "metallb.toString" ((index .root.Values .component).resources.limits | default dict).memory -}}
{{- $units := dict "m" 1e-3 "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "E" 1e18 "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 "Pi" 0x1p50 "Ei" 0x1p60 -}}
{{- $number := regexFind "^\\+?[0-9.]+([eE][+-]?[0-9]+)?" (trim .) -}}
{{- $unit := trimPrefix $number (trim .) -}}
{{- if not (hasKey $units $unit) -}}
{{- fail (printf "%s.resources.limits.memory is %s, which is not a quantity. Use a value such as 128Mi" $.component .) -}}
{{- end -}}
{{- $bytes := mulf $number (get $units $unit) -}}
{{- if and (gt $bytes 0.0) (lt $bytes (mulf 64 $units.Mi)) -}}
{{- fail (printf "%s.resources.limits.memory is %s, but the %s needs at least 64Mi to start. Set it to 128Mi or more" $.component . $.component) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "metallb.checkPorts" -}}
{{- $memberlist := .root.Values.speaker.memberlist -}}
{{- $listeners := list
  (list "prometheus.metricsPort (or secureMetricsPort)" (include "metallb.metricsPort" .))
  (list (printf "the port of the %s's probes" .component) (include "metallb.healthPort" .)) -}}
{{- if and (eq .component "controller") (include "metallb.webhooks" .root) -}}
{{- $listeners = append $listeners (list "--webhook-port" "9443") -}}
{{- else if and (eq .component "speaker") $memberlist.enabled -}}
{{- $listeners = append $listeners (list "speaker.memberlist.mlBindPort" (toString $memberlist.mlBindPort)) -}}
{{- end -}}
{{- $sources := dict -}}
{{- range $listeners -}}
{{- if hasKey $sources (last .) -}}
{{- fail (printf "%s and %s are both %s, but the %s needs a separate port for each. Change one of them" (get $sources (last .)) (first .) (last .) $.component) -}}
{{- end -}}
{{- $_ := set $sources (last .) (first .) -}}
{{- end -}}
{{- end -}}

{{/* Takes the duration. A $(VARIABLE) is skipped, because the kubelet expands it. */}}
{{- define "metallb.checkFailoverTime" -}}
{{- if and . (not (contains "$(" .)) -}}
{{- $millis := include "metallb.millis" . | float64 -}}
{{- if or (lt $millis 100.0) (gt $millis 10000.0) -}}
{{- fail (printf "speaker.failoverTime is %q, but must be a duration from 100ms to 10s" .) -}}
{{- end -}}
{{- end -}}
{{- end -}}
