{{- /*
Renders the alerts in files/prometheus/rules.yaml, customized by the values. The 75 percent pool usage rule is the
template for each configured threshold.
*/ -}}
{{- $own := .Values.prometheus.prometheusRule | default dict }}
{{- if $own.enabled }}
{{- $switches := dict
      "MetalLBStaleConfig" "staleConfig"
      "MetalLBConfigNotLoaded" "configNotLoaded"
      "MetalLBAddressPoolExhausted" "addressPoolExhausted"
      "MetalLBBGPSessionDown" "bgpSessionDown"
      "MetalLBServicesPending" "servicesPending"
      "MetalLBAddressConflict" "addressConflict"
      "MetalLBSplitBrainAvoided" "splitBrainAvoided"
      "MetalLBStaleCache" "staleCache"
      "MetalLBProblem" "problem"
      "MetalLBNoSpeaker" "noSpeaker"
      "MetalLBNoController" "noController"
      "MetalLBIPNotAnnounced" "ipNotAnnounced" }}
{{- /* These alerts would fire forever without the component. */}}
{{- if not .Values.controller.enabled }}
{{- $switches = omit $switches "MetalLBNoController" }}
{{- end }}
{{- if not .Values.speaker.enabled }}
{{- $switches = omit $switches "MetalLBNoSpeaker" "MetalLBIPNotAnnounced" }}
{{- end }}
{{- $usage := $own.addressPoolUsage | default dict }}
{{- $rules := list }}
{{- range (first (.Files.Get "files/prometheus/rules.yaml" | fromYaml).groups).rules }}
{{- $rule := . }}
{{- if hasKey $switches .alert }}
{{- $switch := index $own (index $switches .alert) | default dict }}
{{- if $switch.enabled }}
{{- $rules = append $rules (include "metallb.alert" (dict "rule" $rule "labels" $switch.labels "except" $switch.excludePools) | fromYaml) }}
{{- end }}
{{- else if and $usage.enabled (eq .alert "MetalLBAddressPoolUsage75Percent") }}
{{- range $usage.thresholds }}
{{- $at := $rule | toYaml | replace "75" (.percent | toString) | fromYaml }}
{{- $rules = append $rules (include "metallb.alert" (dict "rule" $at "labels" .labels "except" $usage.excludePools) | fromYaml) }}
{{- end }}
{{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "metallb.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- with $own.additionalLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- include "metallb.labels" . | nindent 4 }}
  {{- with $own.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  groups:
  - name: {{ include "metallb.fullname" . }}.rules
    rules:
    {{- toYaml (concat $rules ($own.extraAlerts | default list)) | nindent 4 }}
{{- end }}
{{- /*
Takes {rule, labels, except}. Returns the rule with its labels replaced, if labels is set, and with the pools that match
the except pattern excluded. The message is also the description, which notification templates for MetalLB print.
*/ -}}
{{- define "metallb.alert" -}}
{{- $rule := deepCopy .rule -}}
{{- $_ := set $rule.annotations "description" $rule.annotations.message -}}
{{- with .except -}}
{{- $rule = set $rule "expr" ($rule.expr | replace "pool!~\"\"" (printf "pool!~%s" (quote .))) -}}
{{- end -}}
{{- with .labels -}}
{{- $rule = set $rule "labels" . -}}
{{- end -}}
{{- toYaml $rule -}}
{{- end -}}
