{{- if and .Values.controller.enabled .Values.speaker.enabled }}
{{- $pod := dict "root" . "component" "controller" }}
# Run by helm test. Checks the readiness and metrics of every Pod. Uses the speaker's ServiceAccount, which can list
# Pods.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "metallb.fullname" . }}-test
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
    app.kubernetes.io/component: test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  serviceAccountName: {{ include "metallb.serviceAccountName" (dict "root" . "component" "speaker") }}
  {{- with include "metallb.placement" $pod | trim }}{{ . | nindent 2 }}{{ end }}
  {{- with .Values.controller.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  securityContext:
    runAsNonRoot: true
    runAsUser: 65534
    runAsGroup: 65534
  containers:
  - name: test
    {{- include "metallb.image" $pod | nindent 4 }}
    command: [/opt/metallb/bin/metallb-check]
    args:
    - {{ .Release.Namespace }}
    - app.kubernetes.io/name={{ include "metallb.name" . }},app.kubernetes.io/instance={{ .Release.Name }},app.kubernetes.io/component in (controller,speaker)
    - {{ include "metallb.securedMetrics" . | empty | ternary .Values.prometheus.metricsPort 0 | quote }}
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        drop: [ALL]
      seccompProfile:
        type: RuntimeDefault
    volumeMounts:
    - name: tmp
      mountPath: /tmp
  volumes:
  - name: tmp
    emptyDir:
      sizeLimit: 32Mi
{{- end }}
