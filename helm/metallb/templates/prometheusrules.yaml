{{- /*
The alerts of files/prometheus/rules.yaml, with what the values say about them. A rule of the usage of pools is made for each threshold, after the
one for 75 percent in the file.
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
      "MetalLBNoSpeaker" "noSpeaker" }}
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
{{- /* Of {rule, labels, except}: the rule with other labels, if there are any, and without the pools that a pattern names. */ -}}
{{- define "metallb.alert" -}}
{{- $rule := .rule -}}
{{- with .except -}}
{{- $rule = set (deepCopy $rule) "expr" ($rule.expr | replace "pool!~\"\"" (printf "pool!~%s" (quote .))) -}}
{{- end -}}
{{- with .labels -}}
{{- $rule = set (deepCopy $rule) "labels" . -}}
{{- end -}}
{{- toYaml $rule -}}
{{- end -}}
