{{- if include "metallb.hasObjects" . }}
# The controller watches this ConfigMap, applies the objects in it, and deletes objects that are removed from it.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "metallb.objectsName" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
    app.kubernetes.io/component: controller
data:
  objects.json: |
    {{- include "metallb.objects" . | nindent 4 }}
{{- end }}
