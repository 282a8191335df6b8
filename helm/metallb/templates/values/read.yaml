{{- /*
Produces no output. Normalizes and validates the values before the other templates run: Helm renders the deepest
directories first, in reverse alphabetical order.
*/ -}}
{{- include "metallb.defaults" . -}}
{{- include "metallb.inheritMetrics" . -}}
{{- include "metallb.validate" . -}}
