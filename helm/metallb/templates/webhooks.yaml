{{- if include "metallb.webhooks" . }}
# What the controller writes at run time (clientConfig.caBundle) is not here.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: metallb-webhook-configuration
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
webhooks:
{{- range $hook := include "metallb.webhookTable" . | fromYamlArray }}
- name: {{ $hook.title | default $hook.name }}validationwebhook.metallb.io
  {{- include "metallb.webhook" (merge (dict "root" $) $hook) | trim | nindent 2 }}
{{- end }}
# Only warns of the Services that will move. Never in the way: an uninstallation deletes the controller before the pools.
- name: ipaddresspooldeletionwebhook.metallb.io
  {{- include "metallb.webhook" (dict "root" . "name" "ipaddresspool" "resource" "ipaddresspools" "version" "v1beta1" "operations" "[DELETE]" "policy" "Ignore" "timeout" 5) | trim | nindent 2 }}
# Refuses while a BGPPeer names the profile; without a controller it is not in the way either.
- name: bfdprofiledeletionwebhook.metallb.io
  {{- include "metallb.webhook" (dict "root" . "name" "bfdprofile" "resource" "bfdprofiles" "version" "v1beta1" "operations" "[DELETE]" "policy" "Ignore" "timeout" 5) | trim | nindent 2 }}
---
apiVersion: v1
kind: Service
metadata:
  name: metallb-webhook-service
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
    app.kubernetes.io/component: controller
spec:
  type: ClusterIP
  # A controller that is not ready yet because it still applies the pools of the values has them checked by its own webhook.
  publishNotReadyAddresses: true
  selector:
    {{- include "metallb.selectorLabels" . | nindent 4 }}
    app.kubernetes.io/component: controller
  ports:
  - name: webhook
    port: 443
    targetPort: webhook-server
    protocol: TCP
---
# Of the webhook's keys, which the controller writes into it; the release only owns it, as MetalLB's does.
apiVersion: v1
kind: Secret
metadata:
  name: metallb-webhook-cert
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metallb.labels" . | nindent 4 }}
    app.kubernetes.io/component: controller
{{- end }}
{{- /* Objects are checked in every namespace: one outside of the controller's is refused, with the right one named.
The names are those in MetalLB's manifests: a webhook of another name would be left beside these when they are applied over it. */}}
{{- define "metallb.webhookTable" }}
- {name: ipaddresspool, resource: ipaddresspools, version: v1beta1, policy: {{ .Values.crds.validationFailurePolicy }}, timeout: 10}
- {name: l2advertisement, resource: l2advertisements, version: v1beta1, policy: {{ .Values.crds.validationFailurePolicy }}, timeout: 10}
- {name: bgppeer, title: bgppeers, resource: bgppeers, version: v1beta2, policy: {{ .Values.crds.validationFailurePolicy }}, timeout: 10}
- {name: bgpadvertisement, resource: bgpadvertisements, version: v1beta1, policy: {{ .Values.crds.validationFailurePolicy }}, timeout: 10}
- {name: community, resource: communities, version: v1beta1, policy: {{ .Values.crds.validationFailurePolicy }}, timeout: 10}
- {name: bfdprofile, resource: bfdprofiles, version: v1beta1, policy: {{ .Values.crds.validationFailurePolicy }}, timeout: 10}
{{- end }}
{{- define "metallb.webhook" }}
admissionReviewVersions: [v1]
clientConfig:
  service:
    name: metallb-webhook-service
    namespace: {{ .root.Release.Namespace }}
    path: /validate-metallb-io-{{ .version }}-{{ .name }}
    port: 443
failurePolicy: {{ .policy }}
rules:
- apiGroups: [metallb.io]
  apiVersions: [{{ .version }}]
  operations: {{ .operations | default "[CREATE, UPDATE]" }}
  resources: [{{ .resource }}]
  scope: Namespaced
sideEffects: None
timeoutSeconds: {{ .timeout }}
{{- end }}
