{{- $chart := eq .Values.layout "chart" }}
{{- $prefix := ternary "metallb-" "" $chart }}
{{- $secret := printf "%smemberlist" $prefix }}
{{- if not $chart }}
---
apiVersion: v1
kind: Namespace
metadata: {name: metallb-system}
{{- end }}
{{- range $path, $_ := .Files.Glob "definitions/*.yaml" }}
---
{{ $.Files.Get $path | replace "\n  versions:\n" (ternary (include "conversion" .) "\n  versions:\n" (contains "bgppeers" $path)) }}
{{- end }}
---
apiVersion: v1
kind: Secret
metadata: {name: metallb-webhook-cert, namespace: metallb-system}
---
apiVersion: v1
kind: Service
metadata: {name: metallb-webhook-service, namespace: metallb-system}
spec:
  ports: [{port: 443, targetPort: 9443}]
  selector: {{- include "labels" (list . "controller") | nindent 4 }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: metallb-webhook-configuration}
webhooks:
- name: ipaddresspoolvalidationwebhook.metallb.io
  admissionReviewVersions: [v1]
  failurePolicy: Fail
  sideEffects: None
  clientConfig:
    service: {name: metallb-webhook-service, namespace: metallb-system, path: /validate-metallb-io-v1beta1-ipaddresspool}
  rules:
  - {apiGroups: [metallb.io], apiVersions: [v1beta1], operations: [CREATE, UPDATE], resources: [ipaddresspools]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: metallb-excludel2, namespace: metallb-system}
data:
  excludel2.yaml: |
    announcedInterfacesToExclude: ["^docker.*", "^cbr.*", "^cni.*", "^veth.*", "^lo$"]
{{- range $component := list "controller" "speaker" }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ $prefix }}{{ $component }}, namespace: metallb-system}
---
# MetalLB's own roles are not sufficient for this project's components.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "{{ ternary "metallb" "metallb-system" $chart }}:{{ $component }}"}
rules: [{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "{{ ternary "metallb" "metallb-system" $chart }}:{{ $component }}"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "{{ ternary "metallb" "metallb-system" $chart }}:{{ $component }}"}
subjects: [{kind: ServiceAccount, name: {{ $prefix }}{{ $component }}, namespace: metallb-system}]
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $prefix }}controller
  namespace: metallb-system
  labels: {{- include "labels" (list . "controller") | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "labels" (list . "controller") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "labels" (list . "controller") | nindent 8 }}
    spec:
      serviceAccountName: {{ $prefix }}controller
      terminationGracePeriodSeconds: 0
      containers:
      - name: controller
        image: {{ .Values.image }}
        command: [/controller]
        args: [--port=7472, --log-level=info]
        env:
        - {name: METALLB_ML_SECRET_NAME, value: {{ $secret }}}
        - {name: METALLB_DEPLOYMENT, value: {{ $prefix }}controller}
        ports: [{name: monitoring, containerPort: 7472}, {name: webhook-server, containerPort: 9443}]
        readinessProbe: {httpGet: {path: /metrics, port: monitoring}, periodSeconds: 1}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ $prefix }}speaker
  namespace: metallb-system
  labels: {{- include "labels" (list . "speaker") | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "labels" (list . "speaker") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "labels" (list . "speaker") | nindent 8 }}
    spec:
      serviceAccountName: {{ $prefix }}speaker
      terminationGracePeriodSeconds: {{ ternary 0 2 $chart }}
      hostNetwork: true
      containers:
      - name: speaker
        image: {{ .Values.image }}
        command: [/speaker]
        args: [--port=7472, --log-level=info]
        env:
        - {name: METALLB_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: METALLB_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
        - {name: METALLB_ML_BIND_ADDR, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - name: METALLB_ML_LABELS
          value: {{ ternary "app.kubernetes.io/name=metallb,app.kubernetes.io/component=speaker" "app=metallb,component=speaker" $chart }}
        - {name: METALLB_ML_SECRET_KEY_PATH, value: /etc/ml_secret_key}
        ports:
        - {name: monitoring, containerPort: 7472}
        - {name: memberlist-tcp, containerPort: 7946}
        - {name: memberlist-udp, containerPort: 7946, protocol: UDP}
        readinessProbe: {httpGet: {path: /metrics, port: monitoring}, periodSeconds: 1}
        securityContext:
          runAsUser: 0
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL], add: [NET_RAW]}
        volumeMounts:
        - {name: memberlist, mountPath: /etc/ml_secret_key, readOnly: true}
        - {name: metallb-excludel2, mountPath: /etc/metallb, readOnly: true}
      volumes:
      - {name: memberlist, secret: {secretName: {{ $secret }}}}
      - {name: metallb-excludel2, configMap: {name: metallb-excludel2}}
{{- define "labels" }}
{{- $root := index . 0 }}
{{- if eq $root.Values.layout "chart" -}}
app.kubernetes.io/name: metallb
app.kubernetes.io/instance: {{ $root.Release.Name }}
app.kubernetes.io/component: {{ index . 1 }}
{{- else -}}
app: metallb
component: {{ index . 1 }}
{{- end }}
{{- end }}
{{- define "conversion" }}
  conversion:
    strategy: Webhook
    webhook:
      conversionReviewVersions: [v1beta1, v1beta2]
      clientConfig:
        service: {name: metallb-webhook-service, namespace: metallb-system, path: /convert}
  versions:
{{ end }}
