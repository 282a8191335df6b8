{{/*
Returns the flags of {root, component} as a JSON map from the name to {value, source}, where the source tells a user
what to change. It applies the defaults, then the values that the schema cannot fully check, and then extraArgs. Fails
for a flag or a value that the component would reject.
*/}}
{{- define "metallb.flags" -}}
{{- $values := .root.Values -}}
{{- $declared := index (.root.Files.Get "files/flags.yaml" | fromYaml) .component -}}
{{- $flags := dict -}}
{{- range $name, $flag := $declared -}}
{{- $_ := set $flags $name (dict "value" $flag.default "source" (printf "--%s" $name)) -}}
{{- end -}}
{{- $settings := list
  (list "port" (include "metallb.metricsPort" .) "prometheus.metricsPort (or secureMetricsPort)")
  (list "health-probe-port" (include "metallb.healthPort" .) (printf "the port of the %s's probes" .component))
  (list "tls-min-version" (include "metallb.tlsMinVersion" .) "tls.minVersion")
  (list "tls-cipher-suites" (include "metallb.tlsCipherSuites" .) (empty $values.tls.cipherSuites | ternary "controller.tlsCipherSuites" "tls.cipherSuites"))
  (list "tls-curve-preferences" $values.tls.curvePreferences "tls.curvePreferences")
  (list "webhook-mode" $values.controller.webhookMode "controller.webhookMode")
  (list "failover-time" $values.speaker.failoverTime "speaker.failoverTime")
  (list "stand-in" $values.speaker.standIn "speaker.standIn") -}}
{{- with $values.speaker.memberlist -}}
{{- if .enabled -}}
{{- $settings = append $settings (list "ml-bindaddr" .mlBindAddrOverride "speaker.memberlist.mlBindAddrOverride") -}}
{{- $settings = append $settings (list "ml-bindport" (toString .mlBindPort) "speaker.memberlist.mlBindPort") -}}
{{- end -}}
{{- end -}}
{{- $context := dict "component" .component "declared" $declared "flags" $flags -}}
{{- range $settings -}}
{{- if and (hasKey $declared (first .)) (index . 1) -}}
{{- include "metallb.setFlag" (dict "context" $context "name" (first .) "value" (index . 1) "source" (last .)) -}}
{{- end -}}
{{- end -}}
{{- include "metallb.setExtraArgs" (dict "context" $context "arguments" (index $values .component).extraArgs) -}}
{{- toJson $flags -}}
{{- end -}}

{{/* Parses {context, arguments} as Go's flag package does. */}}
{{- define "metallb.setExtraArgs" -}}
{{- $key := printf "%s.extraArgs" .context.component -}}
{{- $valueAt := -1 -}}
{{- range $at, $argument := .arguments -}}
{{- if ne $at $valueAt -}}
{{- $parts := regexSplit "=" $argument 2 -}}
{{- $name := regexReplaceAll "^--?" (first $parts) "" -}}
{{- if not (and (hasPrefix "-" $argument) (hasKey $.context.declared $name)) -}}
{{- fail (printf "%s contains %q, which is not a flag of the %s. Remove it, or see docs/reference/flags.md for the flags" $key $argument $.context.component) -}}
{{- end -}}
{{- $syntax := (get $.context.declared $name).syntax -}}
{{- $next := slice $.arguments (add1 $at) -}}
{{- $value := "true" -}}
{{- if eq (len $parts) 2 -}}
{{- $value = last $parts -}}
{{- else if eq $syntax "IGNORED" -}}
{{- if and $next (not (hasPrefix "-" (first $next))) }}{{ $valueAt = add1 $at | int }}{{ end -}}
{{- else if ne $syntax "BOOLEAN" -}}
{{- if not $next }}{{ fail (printf "%s: %s needs a value. Use --%s=%s" $key $argument $name $syntax) }}{{ end -}}
{{- $value = first $next -}}
{{- $valueAt = add1 $at | int -}}
{{- end -}}
{{- include "metallb.setFlag" (dict "context" $.context "name" $name "value" $value "source" (printf "--%s in %s" $name $key)) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Checks and stores {context, name, value, source}. A $(VARIABLE) is skipped, because the kubelet expands it. */}}
{{- define "metallb.setFlag" -}}
{{- if not (contains "$(" .value) -}}
{{- $syntax := (get .context.declared .name).syntax -}}
{{- $byte := "(25[0-5]|(2[0-4]|1[0-9]|[1-9])?[0-9])" -}}
{{- $rules := dict
  "BOOLEAN" (list "[01tTfF]|true|True|TRUE|false|False|FALSE" "true or false")
  "PORT" (list "\\+?0*([0-9]{1,4}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])" "a port up to 65535")
  "SECONDS" (list "\\+?[0-9]+" "a number of seconds, such as 30")
  "DURATION" (list "0|(([0-9]+\\.?[0-9]*|\\.[0-9]+)(ns|us|µs|ms|s|m|h))+" "a duration with a unit, such as 30s or 2m")
  "ADDRESS" (list (printf "|%s(\\.%s){3}|([0-9a-fA-F]{0,4}:){2,8}[0-9a-fA-F.]*" $byte $byte) "an IP address")
  "VersionTLS12|VersionTLS13" (list (printf "|%s" $syntax) "VersionTLS12 or VersionTLS13") -}}
{{- $rule := get $rules $syntax | default (contains "|" $syntax | ternary (list $syntax (printf "one of %s" $syntax)) list) -}}
{{- if and $rule (not (regexMatch (printf "^(%s)$" (first $rule)) .value)) -}}
{{- fail (printf "%s is %q, but must be %s" .source .value (last $rule)) -}}
{{- end -}}
{{- $_ := set .context.flags .name (dict "value" .value "source" .source) -}}
{{- end -}}
{{- end -}}

{{/* Converts a duration such as 1m30s to milliseconds. */}}
{{- define "metallb.millis" -}}
{{- $units := dict "ns" 1e-6 "us" 1e-3 "µs" 1e-3 "ms" 1 "s" 1000 "m" 60000 "h" 3600000 -}}
{{- $millis := 0 -}}
{{- range regexFindAll "[0-9.]+[^0-9.]+" . -1 -}}
{{- $millis = addf $millis (mulf (regexFind "[0-9.]+" .) (get $units (regexFind "[^0-9.]+" .))) -}}
{{- end -}}
{{- $millis -}}
{{- end -}}
