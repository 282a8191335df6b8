{{- if .Values.controller.enabled }}
{{- $pod := dict "root" . "component" "controller" }}
{{- $replicas := int .Values.controller.replicas }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "metallb.fullname" . }}-controller
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
    app.kubernetes.io/component: controller
    {{- with include "metallb.userLabels" $pod | trim }}{{ . | nindent 4 }}{{ end }}
  {{- with include "metallb.workloadAnnotations" . }}{{ . | nindent 2 }}{{ end }}
spec:
  replicas: {{ $replicas }}
  revisionHistoryLimit: {{ int .Values.controller.revisionHistoryLimit }}
  strategy:
    {{- $strategy := .Values.controller.strategy | default (dict "type" "RollingUpdate") }}
    {{- if eq (toJson $strategy) `{"type":"RollingUpdate"}` }}
    {{- /*
    A required anti-affinity rule may leave no node for a second Pod, so a single replica then gets no surge. Recreate
    would not do: server-side apply cannot remove a rollingUpdate field that the API server has defaulted. For the same
    reason, the defaults are explicit.
    */}}
    {{- $antiAffinity := (.Values.controller.affinity.podAntiAffinity | default dict).requiredDuringSchedulingIgnoredDuringExecution }}
    {{- $noSurge := and (le $replicas 1) (not (empty $antiAffinity)) }}
    type: RollingUpdate
    rollingUpdate:
      maxSurge: {{ ternary 0 "25%" $noSurge }}
      maxUnavailable: {{ ternary 1 "25%" $noSurge }}
    {{- else }}
    {{- toYaml $strategy | nindent 4 }}
    {{- end }}
  selector:
    matchLabels:
      {{- include "metallb.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: controller
  template:
    metadata:
      {{- include "metallb.podMetadata" $pod | nindent 6 }}
    spec:
      serviceAccountName: {{ include "metallb.serviceAccountName" $pod }}
      {{- with include "metallb.placement" $pod | trim }}{{ . | nindent 6 }}{{ end }}
      {{- with .Values.controller.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      # The controller needs two seconds to finish its writes and release the Lease.
      terminationGracePeriodSeconds: 10
      {{- with .Values.controller.securityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: controller
        {{- include "metallb.image" $pod | nindent 8 }}
        {{- include "metallb.command" $pod | nindent 8 }}
        args:
        {{- include "metallb.arguments" $pod | nindent 8 }}
        {{- with .Values.controller.webhookMode }}
        - --webhook-mode={{ . }}
        {{- end }}
        {{- if ne (include "metallb.statusPagePort" .) "7480" }}
        - --status-page-port={{ include "metallb.statusPagePort" . }}
        {{- end }}
        {{- if include "metallb.hasObjects" . }}
        - --objects-configmap={{ include "metallb.objectsName" . }}
        {{- end }}
        {{- if eq (toString .Values.controller.annotationCopies) "false" }}
        - --annotation-copies=false
        {{- end }}
        {{- range .Values.controller.extraArgs }}
        - {{ . | quote }}
        {{- end }}
        env:
        - name: METALLB_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: METALLB_POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: METALLB_DEPLOYMENT
          value: {{ include "metallb.fullname" . }}-controller
        {{- if include "metallb.gossipEnabled" . }}
        - name: METALLB_ML_SECRET_NAME
          value: {{ include "metallb.secretName" . }}
        {{- end }}
        {{- if .Values.speaker.enabled }}
        {{- with include "metallb.architectures" (dict "root" . "component" "speaker") }}
        - name: METALLB_PROCESSORS
          value: {{ . | quote }}
        {{- end }}
        {{- end }}
        ports:
        - name: {{ include "metallb.metricsPodPort" $pod }}
          containerPort: {{ include "metallb.metricsPort" $pod }}
        - name: health
          containerPort: {{ include "metallb.healthPort" $pod }}
        {{- if include "metallb.hasStatusPage" . }}
        - name: status-page
          containerPort: {{ include "metallb.statusPagePort" . }}
        {{- end }}
        {{- if include "metallb.webhooks" . }}
        - name: webhook-server
          containerPort: 9443
        {{- end }}
        {{- with include "metallb.probes" $pod | trim }}{{ . | nindent 8 }}{{ end }}
        {{- with .Values.controller.resources }}
        resources:
          {{- toYaml . | nindent 10 }}
        {{- end }}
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
        - name: cert
          mountPath: /tmp/k8s-webhook-server/serving-certs
          readOnly: true
        {{- with include "metallb.metricsMount" $pod | trim }}{{ . | nindent 8 }}{{ end }}
      {{- with .Values.controller.extraContainers }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 32Mi
      # Read only with --disable-cert-rotation.
      - name: cert
        secret:
          secretName: metallb-webhook-cert
          optional: true
      {{- with include "metallb.metricsVolume" $pod | trim }}{{ . | nindent 6 }}{{ end }}
{{- if gt $replicas 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "metallb.fullname" . }}-controller
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
    app.kubernetes.io/component: controller
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "metallb.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: controller
{{- end }}
{{- end }}
