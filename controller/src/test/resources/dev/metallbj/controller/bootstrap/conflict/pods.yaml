# The relevant fields of Pods from charts and manifests. The annotation "conflict" is the version that a controller
# without --lb-class must detect. A Pod without that annotation does not conflict.
metadata:
  name: manifests-0.12
  annotations: {conflict: v0.12.1}
  labels: {app: metallb, component: controller, pod-template-hash: 7f8b9c}
spec:
  containers:
  - name: controller
    image: quay.io/metallb/controller:v0.12.1
    args: [--port=7472, --config=config, --log-level=info]
    env: [{name: METALLB_ML_SECRET_NAME, value: memberlist}, {name: METALLB_DEPLOYMENT, value: controller}]
    ports: [{name: monitoring, containerPort: 7472}]
---
metadata:
  name: manifests-0.14-by-digest
  annotations: {conflict: v0.14.8}
  labels: {app: metallb, component: controller}
spec:
  containers:
  - name: controller
    image: registry.example:5000/quay/controller:v0.14.8@sha256:0123
    args: [--port=7472, --log-level=info, --tls-min-version=VersionTLS12]
    env: [{name: METALLB_ML_SECRET_NAME, value: memberlist}, {name: METALLB_DEPLOYMENT, value: controller}]
    ports: [{name: monitoring, containerPort: 7472}, {name: webhook-server, containerPort: 9443}]
    volumeMounts: [{name: cert, mountPath: /tmp/k8s-webhook-server/serving-certs}]
---
metadata:
  name: chart-0.15-from-a-mirror-with-a-proxy
  annotations: {conflict: v0.15.2}
  labels: {app.kubernetes.io/name: metallb, app.kubernetes.io/instance: metallb, app.kubernetes.io/component: controller}
spec:
  containers:
  - name: kube-rbac-proxy
    image: registry.example/kube-rbac-proxy:v0.12.0
    args: [--logtostderr, "--secure-listen-address=:9120"]
    ports: [{name: metricshttps, containerPort: 9120}]
  - name: controller
    image: registry.example/lb-controller:v0.15.2
    args: [--port=7472, --log-level=info, --webhook-mode=enabled]
    env: [{name: METALLB_BGP_TYPE, value: frr}]
    ports: [{name: monitoring, containerPort: 7472}, {name: webhook-server, containerPort: 9443}]
---
metadata:
  name: chart-0.16-with-another-name
  annotations: {conflict: v0.16.1}
  labels: {app.kubernetes.io/name: lb, app.kubernetes.io/instance: metallb, app.kubernetes.io/component: controller}
spec:
  containers:
  - name: controller
    image: registry.example/lb:v0.16.1
    args: [--port=9120]
    env:
    - {name: METALLB_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    - {name: METALLB_ML_SECRET_NAME, value: lb-memberlist}
    - {name: METALLB_DEPLOYMENT, value: lb-controller}
    ports: [{name: metricshttps, containerPort: 9120}, {name: webhook-server, containerPort: 9443}]
    livenessProbe: {httpGet: {path: /healthz, port: 17472}}
---
metadata:
  name: a-repackaged-chart-that-says-its-version
  annotations: {conflict: 0.14.9}
  labels: {app.kubernetes.io/name: metallb, app.kubernetes.io/component: controller, app.kubernetes.io/version: 0.14.9}
spec:
  containers:
  - {name: metallb-controller, image: "registry.example/metallb-controller:0.14.9-debian-12-r0", args: [--port=7472]}
---
metadata:
  name: with-another-class
  labels: {app.kubernetes.io/name: metallb, app.kubernetes.io/component: controller}
spec:
  containers:
  - {name: controller, image: "quay.io/metallb/controller:v0.15.2", args: [--port=7472, --lb-class=example.com/other]}
  - {name: kube-rbac-proxy, image: "registry.example/kube-rbac-proxy:v0.12.0"}
---
metadata:
  name: with-another-class-as-two-arguments
  labels: {app: metallb, component: controller}
spec:
  containers:
  - {name: controller, image: "quay.io/metallb/controller:v0.15.2", args: [-lb-class, example.com/other]}
---
metadata:
  name: that-only-checks-objects
  labels: {app: metallb, component: controller}
spec:
  containers:
  - {name: controller, image: "quay.io/metallb/controller:v0.15.2", args: [--webhook-mode=onlywebhook]}
---
metadata:
  name: ours-by-the-chart-0.1.0
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/component: controller
    app: metallb
    component: controller
spec:
  containers:
  - name: controller
    image: registry.example/metallb/controller:0.1.0
    command: [/controller]
    args: [--port=7472, --log-level=info, --webhook-mode=enabled]
    env:
    - {name: METALLB_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
    - {name: METALLB_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    - {name: METALLB_DEPLOYMENT, value: metallb-controller}
    - {name: METALLB_ML_SECRET_NAME, value: metallb-memberlist}
    ports: [{name: monitoring, containerPort: 7472}, {name: health, containerPort: 17472}, {name: webhook-server, containerPort: 9443}]
---
metadata:
  name: ours-in-metallb-s-manifests
  labels: {app: metallb, component: controller}
spec:
  containers:
  - name: controller
    image: registry.example/own:1
    args: [--port=7472, --log-level=info]
    env: [{name: METALLB_ML_SECRET_NAME, value: memberlist}, {name: METALLB_DEPLOYMENT, value: controller}]
    ports: [{name: monitoring, containerPort: 7472}]
---
metadata:
  name: another-program
  labels: {app: frr-k8s, component: controller}
spec:
  containers:
  - {name: controller, image: "quay.io/metallb/frr-k8s:v0.0.21"}
---
metadata: {name: without-anything}
