{{- if .Values.speaker.enabled }}
{{- $pod := dict "root" . "component" "speaker" }}
{{- $memberlist := .Values.speaker.memberlist }}
{{- /*
Speakers read the exclusion file only at startup, so changing the settings renames the ConfigMap to restart them. The
file is always mounted, because speakers fall back to a built-in list without it.
*/}}
{{- $excludes := ternary "metallb-excludel2" "metallb-excludel2-none" .Values.speaker.excludeInterfaces.enabled }}
{{- $extraPatterns := .Values.speaker.excludeInterfaces.extraPatterns }}
{{- with $extraPatterns }}
{{- $excludes = printf "%s-%s" $excludes (toJson . | sha256sum | trunc 8) }}
{{- end }}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ include "metallb.fullname" . }}-speaker
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
    app.kubernetes.io/component: speaker
    {{- with include "metallb.userLabels" $pod | trim }}{{ . | nindent 4 }}{{ end }}
  {{- with include "metallb.workloadAnnotations" . }}{{ . | nindent 2 }}{{ end }}
spec:
  revisionHistoryLimit: {{ int .Values.speaker.revisionHistoryLimit }}
  {{- with .Values.speaker.updateStrategy }}
  updateStrategy:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "metallb.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: speaker
  template:
    metadata:
      {{- include "metallb.podMetadata" $pod | nindent 6 }}
    spec:
      serviceAccountName: {{ include "metallb.serviceAccountName" $pod }}
      {{- with include "metallb.placement" $pod | trim }}{{ . | nindent 6 }}{{ end }}
      {{- if or .Values.speaker.tolerateMaster .Values.speaker.tolerations }}
      tolerations:
      {{- if .Values.speaker.tolerateMaster }}
      - key: node-role.kubernetes.io/master
        operator: Exists
        effect: NoSchedule
      - key: node-role.kubernetes.io/control-plane
        operator: Exists
        effect: NoSchedule
      {{- end }}
      {{- with .Values.speaker.tolerations }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      {{- end }}
      # The speaker hands over its IPs and drains its BGP routes before it exits.
      terminationGracePeriodSeconds: {{ include "metallb.speakerGracePeriod" . }}
      hostNetwork: true
      {{- with .Values.speaker.securityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: speaker
        {{- include "metallb.image" $pod | nindent 8 }}
        {{- include "metallb.command" $pod | nindent 8 }}
        args:
        {{- include "metallb.arguments" $pod | nindent 8 }}
        {{- if .Values.speaker.wanConfig }}
        - --ml-wan-config
        {{- end }}
        {{- if .Values.speaker.ignoreExcludeLB }}
        - --ignore-exclude-lb
        {{- end }}
        {{- with .Values.speaker.standIn }}
        - --stand-in={{ . }}
        {{- end }}
        {{- with .Values.speaker.failoverTime }}
        - --failover-time={{ . }}
        {{- end }}
        {{- with int .Values.speaker.gratuitousARPInterval }}
        - --garp-interval={{ . }}s
        {{- end }}
        {{- if not .Values.speaker.layer2.probes }}
        - --layer2-probes=false
        {{- end }}
        {{- with .Values.speaker.bgp }}
        {{- if not .enabled }}
        - --bgp=false
        {{- end }}
        {{- if not (has .cordon (list "deprefer" "")) }}
        - --bgp-cordon={{ .cordon }}
        {{- end }}
        {{- if not (has .drainTime (list "2s" "")) }}
        - --bgp-drain-time={{ .drainTime }}
        {{- end }}
        {{- if not (has .localDelay (list "0s" "0" "")) }}
        - --bgp-local-delay={{ .localDelay }}
        {{- end }}
        {{- end }}
        {{- range .Values.speaker.extraArgs }}
        - {{ . | quote }}
        {{- end }}
        env:
        - name: METALLB_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: METALLB_NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        - name: METALLB_POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        {{- if $memberlist.enabled }}
        - name: METALLB_ML_BIND_ADDR
          {{- if $memberlist.mlBindAddrOverride }}
          value: {{ $memberlist.mlBindAddrOverride | quote }}
          {{- else }}
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
          {{- end }}
        {{- end }}
        {{- /* Speakers need to discover each other even when gossip is disabled. */}}
        - name: METALLB_ML_LABELS
          value: app.kubernetes.io/name={{ include "metallb.name" . }},app.kubernetes.io/instance={{ .Release.Name }},app.kubernetes.io/component=speaker
        {{- if $memberlist.enabled }}
        - name: METALLB_ML_BIND_PORT
          value: {{ $memberlist.mlBindPort | quote }}
        - name: METALLB_ML_SECRET_KEY_PATH
          value: {{ $memberlist.mlSecretKeyPath | quote }}
        - name: METALLB_ML_SECRET_NAME
          value: {{ include "metallb.secretName" . }}
        {{- end }}
        - name: METALLB_HOST
          valueFrom:
            fieldRef:
              fieldPath: status.hostIP
        ports:
        - name: {{ include "metallb.metricsPodPort" $pod }}
          containerPort: {{ include "metallb.metricsPort" $pod }}
        - name: health
          containerPort: {{ include "metallb.healthPort" $pod }}
        {{- if $memberlist.enabled }}
        - name: memberlist-tcp
          containerPort: {{ $memberlist.mlBindPort }}
          protocol: TCP
        - name: memberlist-udp
          containerPort: {{ $memberlist.mlBindPort }}
          protocol: UDP
        {{- end }}
        {{- with include "metallb.probes" $pod | trim }}{{ . | nindent 8 }}{{ end }}
        {{- with .Values.speaker.resources }}
        resources:
          {{- toYaml . | nindent 10 }}
        {{- end }}
        securityContext:
          runAsUser: 0
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
            add: [NET_RAW]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        {{- if $memberlist.enabled }}
        - name: memberlist
          mountPath: {{ $memberlist.mlSecretKeyPath }}
          readOnly: true
        {{- end }}
        - name: metallb-excludel2
          mountPath: /etc/metallb
          readOnly: true
        {{- if $memberlist.enabled }}
        - name: memberlist-config
          mountPath: /etc/metallb/memberlist
          readOnly: true
        {{- end }}
        {{- with include "metallb.metricsMount" $pod | trim }}{{ . | nindent 8 }}{{ end }}
      {{- with .Values.speaker.extraContainers }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 32Mi
      {{- if $memberlist.enabled }}
      - name: memberlist
        secret:
          secretName: {{ include "metallb.secretName" . }}
          # On a new installation, the speaker reads the key from the API server as soon as the controller creates it.
          # This avoids the kubelet's mount retry backoff (1, 2, 4, ... 32 s).
          optional: true
      {{- end }}
      - name: metallb-excludel2
        configMap:
          name: {{ $excludes }}
      {{- if $memberlist.enabled }}
      - name: memberlist-config
        configMap:
          name: metallb-memberlist-config
          optional: true
      {{- end }}
      {{- with include "metallb.metricsVolume" $pod | trim }}{{ . | nindent 6 }}{{ end }}
---
# Regular expressions for interfaces on which IPs are not announced: container, tunnel and other virtual interfaces.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $excludes }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
    app.kubernetes.io/component: speaker
data:
  excludel2.yaml: |
    announcedInterfacesToExclude:{{ if not (or .Values.speaker.excludeInterfaces.enabled $extraPatterns) }} []{{ end }}
    {{- if .Values.speaker.excludeInterfaces.enabled }}
    - ^lo$
    - ^docker.*
    - ^cbr.*
    - ^cni.*
    - ^veth.*
    - ^cali.*
    - ^tunl.*
    - ^flannel.*
    - ^lxcbr.*
    - ^virbr.*
    - ^dummy.*
    - ^kube-ipvs.*
    - ^nodelocaldns.*
    - ^lxc.*
    - ^vxlan\.calico$
    - ^vxlan-v6\.calico$
    {{- end }}
    {{- range $extraPatterns }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
