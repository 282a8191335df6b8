# The objects in MetalLB's manifests other than the CRDs, with the same names, labels and selectors.
apiVersion: v1
kind: ServiceAccount
metadata: {name: controller, namespace: metallb-system, labels: {app: metallb}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: speaker, namespace: metallb-system, labels: {app: metallb}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "metallb-system:controller", labels: {app: metallb}}
rules:
- {apiGroups: [""], resources: [services, namespaces], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "metallb-system:controller", labels: {app: metallb}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "metallb-system:controller"}
subjects: [{kind: ServiceAccount, name: controller, namespace: metallb-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "metallb-system:speaker", labels: {app: metallb}}
rules:
- {apiGroups: [""], resources: [services, nodes], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "metallb-system:speaker", labels: {app: metallb}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "metallb-system:speaker"}
subjects: [{kind: ServiceAccount, name: speaker, namespace: metallb-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: controller, namespace: metallb-system, labels: {app: metallb}}
rules:
- {apiGroups: [""], resources: [secrets], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: controller, namespace: metallb-system, labels: {app: metallb}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: controller}
subjects: [{kind: ServiceAccount, name: controller, namespace: metallb-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: pod-lister, namespace: metallb-system, labels: {app: metallb}}
rules:
- {apiGroups: [""], resources: [pods], verbs: [list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: pod-lister, namespace: metallb-system, labels: {app: metallb}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pod-lister}
subjects: [{kind: ServiceAccount, name: speaker, namespace: metallb-system}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: metallb-excludel2, namespace: metallb-system}
data:
  excludel2.yaml: |
    announcedInterfacesToExclude: ["^lo$", "^veth.*"]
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
  selector: {component: controller}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: controller, namespace: metallb-system, labels: {app: metallb, component: controller}}
spec:
  revisionHistoryLimit: 3
  selector: {matchLabels: {app: metallb, component: controller}}
  template:
    metadata:
      labels: {app: metallb, component: controller}
      annotations: {prometheus.io/port: "7472", prometheus.io/scrape: "true"}
    spec:
      serviceAccountName: controller
      terminationGracePeriodSeconds: 0
      containers:
      - name: controller
        image: quay.io/metallb/controller:v0.15.2
        args: [--port=7472, --log-level=info, --tls-min-version=VersionTLS12]
        env:
        - {name: METALLB_ML_SECRET_NAME, value: memberlist}
        - {name: METALLB_DEPLOYMENT, value: controller}
        ports:
        - {name: monitoring, containerPort: 7472}
        - {name: webhook-server, containerPort: 9443}
        livenessProbe: {httpGet: {path: /metrics, port: monitoring}}
        readinessProbe: {httpGet: {path: /metrics, port: monitoring}}
        volumeMounts:
        - {name: cert, mountPath: /tmp/k8s-webhook-server/serving-certs, readOnly: true}
      volumes:
      - {name: cert, secret: {secretName: metallb-webhook-cert, defaultMode: 420}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: speaker, namespace: metallb-system, labels: {app: metallb, component: speaker}}
spec:
  selector: {matchLabels: {app: metallb, component: speaker}}
  template:
    metadata:
      labels: {app: metallb, component: speaker}
      annotations: {prometheus.io/port: "7472", prometheus.io/scrape: "true"}
    spec:
      serviceAccountName: speaker
      hostNetwork: true
      containers:
      - name: speaker
        image: quay.io/metallb/speaker:v0.15.2
        args: [--port=7472, --log-level=info]
        env:
        - {name: METALLB_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: METALLB_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
        - {name: METALLB_ML_BIND_ADDR, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: METALLB_ML_LABELS, value: "app=metallb,component=speaker"}
        - {name: METALLB_ML_SECRET_KEY_PATH, value: /etc/ml_secret_key}
        ports:
        - {name: monitoring, containerPort: 7472}
        - {name: memberlist-tcp, containerPort: 7946}
        - {name: memberlist-udp, containerPort: 7946, protocol: UDP}
        livenessProbe: {httpGet: {path: /metrics, port: monitoring}}
        readinessProbe: {httpGet: {path: /metrics, port: monitoring}}
        volumeMounts:
        - {name: memberlist, mountPath: /etc/ml_secret_key, readOnly: true}
        - {name: metallb-excludel2, mountPath: /etc/metallb, readOnly: true}
      volumes:
      - {name: memberlist, secret: {secretName: memberlist, defaultMode: 420}}
      - {name: metallb-excludel2, configMap: {name: metallb-excludel2, defaultMode: 256}}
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
- name: bgppeersvalidationwebhook.metallb.io
  admissionReviewVersions: [v1]
  failurePolicy: Fail
  sideEffects: None
  clientConfig:
    service: {name: metallb-webhook-service, namespace: metallb-system, path: /validate-metallb-io-v1beta2-bgppeer}
  rules:
  - {apiGroups: [metallb.io], apiVersions: [v1beta2], operations: [CREATE, UPDATE], resources: [bgppeers]}
