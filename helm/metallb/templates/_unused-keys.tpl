{{/*
Lists the keys in the values that are unknown or ignored, one per line, as "unknown a.b" or "none a.b". Takes {values,
prefix, known}, where known is files/known-keys.yaml, a map from each key path to its effect. Schema validation could
only reject such keys, not warn about them.
*/}}
{{- define "metallb.classifyKeys" -}}
{{- range $key, $value := .values }}
{{- $path := printf "%s%s" $.prefix $key }}
{{- $what := index $.known $path | default "unknown" }}
{{- if and (eq $what "group") (kindIs "map" $value) }}
{{- include "metallb.classifyKeys" (dict "values" $value "prefix" (printf "%s." $path) "known" $.known) }}
{{- else if has $what (list "unknown" "none") }}
{{ $what }} {{ $path }}
{{- end }}
{{- end }}
{{- end -}}

{{/*
Returns the comma-separated keys of one category, or an empty string. Takes {root, category}, where category is "unknown" or
"none".
*/}}
{{- define "metallb.unusedKeys" -}}
{{- $known := .root.Files.Get "files/known-keys.yaml" | fromYaml -}}
{{- $lines := include "metallb.classifyKeys" (dict "values" .root.Values "prefix" "" "known" $known) | trim | splitList "\n" -}}
{{- $found := list -}}
{{- range $line := $lines -}}
{{- if hasPrefix (printf "%s " $.category) $line -}}
{{- $found = append $found (trimPrefix (printf "%s " $.category) $line) -}}
{{- end -}}
{{- end -}}
{{- join ", " $found -}}
{{- end -}}
