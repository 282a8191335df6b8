{{/*
Repeats the startup checks whose result depends only on the values, so that Helm fails before it replaces a working Pod.
Takes {root, component}.
*/}}
{{- define "metallb.checkStartup" -}}
{{- $own := index .root.Values .component -}}
{{- include "metallb.checkMemoryLimit" . -}}
{{- if and (eq .component "speaker") $own.securityContext.runAsNonRoot -}}
{{- fail "speaker.securityContext.runAsNonRoot is true, but the speaker must run as root to use NET_RAW. Remove this value" -}}
{{- end -}}
{{- /* A custom command can have other flags. */ -}}
{{- if has $own.command (list "" (printf "/%s" .component)) -}}
{{- $check := dict "root" .root "component" .component "flags" (include "metallb.flags" . | fromJson) -}}
{{- include "metallb.checkPorts" $check -}}
{{- include "metallb.checkTls" $check -}}
{{- if eq .component "controller" }}{{ include "metallb.checkLease" $check }}{{ end -}}
{{- if eq .component "speaker" }}{{ include "metallb.checkFailoverTime" $check }}{{ end -}}
{{- end -}}
{{- end -}}

{{/* The minimum is that of the start-jvm script. A limit of 0 means no limit. */}}
{{- define "metallb.checkMemoryLimit" -}}
{{- with include "metallb.toString" ((index .root.Values .component).resources.limits | default dict).memory -}}
{{- $units := dict "m" 1e-3 "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "E" 1e18 "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 "Pi" 0x1p50 "Ei" 0x1p60 -}}
{{- $number := regexFind "^\\+?[0-9.]+([eE][+-]?[0-9]+)?" (trim .) -}}
{{- $unit := trimPrefix $number (trim .) -}}
{{- if not (hasKey $units $unit) -}}
{{- fail (printf "%s.resources.limits.memory is %s, which is not a quantity. Use a value such as 100Mi" $.component .) -}}
{{- end -}}
{{- $bytes := mulf $number (get $units $unit) -}}
{{- if and (gt $bytes 0.0) (lt $bytes (mulf 64 $units.Mi)) -}}
{{- fail (printf "%s.resources.limits.memory is %s, but the %s needs at least 64Mi to start. Set it to 100Mi, which is enough for 1,300 Services" $.component . $.component) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The remaining checks take {root, component, flags}, with the result of metallb.flags. */}}
{{- define "metallb.checkPorts" -}}
{{- $health := index .flags "health-probe-port" -}}
{{- $listeners := list .flags.port $health -}}
{{- if eq .component "controller" -}}
{{- if ne (index .flags "webhook-mode").value "disabled" }}{{ $listeners = append $listeners (index .flags "webhook-port") }}{{ end -}}
{{- else if .root.Values.speaker.memberlist.enabled -}}
{{- $listeners = append $listeners (index .flags "ml-bindport") -}}
{{- end -}}
{{- $sources := dict -}}
{{- range $listeners -}}
{{- if and (ne .value "0") (hasKey $sources .value) -}}
{{- fail (printf "%s and %s are both %s, but the %s needs a separate port for each. Change one of them" (get $sources .value) .source .value $.component) -}}
{{- end -}}
{{- $_ := set $sources .value .source -}}
{{- end -}}
{{- $own := index .root.Values .component -}}
{{- if and (or $own.livenessProbe.enabled $own.readinessProbe.enabled $own.startupProbe.enabled) (ne $health.value (include "metallb.healthPort" .)) -}}
{{- fail (printf "%s is %s, but the probes use port %s. Remove the flag, and set the port of the probes instead, such as %s.livenessProbe.port" $health.source $health.value (include "metallb.healthPort" .) .component) -}}
{{- end -}}
{{- end -}}

{{- define "metallb.checkTls" -}}
{{- $suites := index .flags "tls-cipher-suites" -}}
{{- range splitList "," (nospace $suites.value) | compact -}}
{{- if ne (index $.flags "tls-min-version").value "VersionTLS12" -}}
{{- fail (printf "%s is %s, but TLS 1.3 cipher suites are not configurable. Remove it, or set tls.minVersion to VersionTLS12" $suites.source $suites.value) -}}
{{- end -}}
{{- if not (regexMatch "^TLS_(((EC)?DHE_(ECDSA|RSA|DSS)_WITH_)?(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256)|(EC)?DHE_(ECDSA|RSA|DSS)_WITH_AES_(128|256)_CBC_SHA(256|384)?|EMPTY_RENEGOTIATION_INFO_SCSV)$" .) -}}
{{- fail (printf "%s contains %s, which is not a supported cipher suite. Use IANA names of suites with forward secrecy, such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256" $suites.source .) -}}
{{- end -}}
{{- end -}}
{{- $curves := index .flags "tls-curve-preferences" -}}
{{- /* The components skip the ML-KEM groups, as long as another group remains. */ -}}
{{- $names := splitList "," (nospace $curves.value) | compact -}}
{{- $offered := without $names "4587" "4588" "4589" "SecP256r1MLKEM768" "X25519MLKEM768" "SecP384r1MLKEM1024" -}}
{{- if and $names (not (regexMatch "^(,(29|X25519|2[345]|(P-|CurveP)(256|384|521)))+$" (printf ",%s" (join "," $offered)))) -}}
{{- fail (printf "%s is %s, which is not supported. Use the groups 29 (X25519), 23 (P-256), 24 (P-384) or 25 (P-521)" $curves.source $curves.value) -}}
{{- end -}}
{{- end -}}

{{- define "metallb.checkLease" -}}
{{- $settings := list -}}
{{- $millis := list -}}
{{- range list "lease-duration" "lease-renew-deadline" "lease-retry-period" -}}
{{- $settings = append $settings (printf "--%s=%s" . (index $.flags .).value) -}}
{{- $millis = append $millis (include "metallb.millis" (index $.flags .).value | float64) -}}
{{- end -}}
{{- $limit := 3600000.0 -}}
{{- range append $millis 0.0 -}}
{{- if gt . $limit -}}
{{- fail (printf "controller.extraArgs: %s are inconsistent. Each must be at least 100ms shorter than the one before, between 100ms and 1h, such as 15s, 10s and 2s" (join " " $settings)) -}}
{{- end -}}
{{- $limit = subf . 100 -}}
{{- end -}}
{{- end -}}

{{- define "metallb.checkFailoverTime" -}}
{{- $flag := index .flags "failover-time" -}}
{{- $millis := include "metallb.millis" $flag.value | float64 -}}
{{- if or (lt $millis 100.0) (gt $millis 10000.0) -}}
{{- fail (printf "%s is %q, but must be a duration from 100ms to 10s" $flag.source $flag.value) -}}
{{- end -}}
{{- end -}}
