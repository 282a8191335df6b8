# The objects with which the training run begins: what the chart installs, two nodes, a pool and a Service.
{apiVersion: v1, kind: Namespace, metadata: {name: training}}
---
{apiVersion: v1, kind: Secret, metadata: {name: metallb-webhook-cert, namespace: training}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: metallb-webhook-configuration}
webhooks:
- name: ipaddresspoolvalidationwebhook.metallb.io
  clientConfig:
    service: {name: metallb-webhook-service, namespace: training, path: /validate-metallb-io-v1beta1-ipaddresspool}
---
apiVersion: v1
kind: Node
metadata:
  name: node-1
  labels: {kubernetes.io/hostname: node-1, kubernetes.io/os: linux, node.kubernetes.io/exclude-from-external-load-balancers: ""}
spec: {}
status:
  addresses: [{type: InternalIP, address: 127.0.0.1}]
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-01T00:00:00Z"}]
---
apiVersion: v1
kind: Node
metadata: {name: node-2, labels: {kubernetes.io/hostname: node-2, kubernetes.io/os: linux}}
spec: {}
status:
  addresses: [{type: InternalIP, address: 127.0.0.2}]
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-01T00:00:00Z"}]
---
apiVersion: v1
kind: Node
metadata:
  name: node-3
  labels: {kubernetes.io/hostname: node-3, kubernetes.io/os: linux, node.kubernetes.io/exclude-from-external-load-balancers: ""}
spec: {}
status:
  addresses: [{type: InternalIP, address: 127.0.0.3}]
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-01T00:00:00Z"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: speaker-1
  namespace: training
  labels: {app: metallb, component: speaker, app.kubernetes.io/name: metallb, app.kubernetes.io/component: speaker}
spec: {nodeName: node-1, hostNetwork: true, containers: [{name: speaker, image: metallb-java}]}
status: {phase: Running, hostIP: 127.0.0.1, podIP: 127.0.0.1, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: speaker-2
  namespace: training
  labels: {app: metallb, component: speaker, app.kubernetes.io/name: metallb, app.kubernetes.io/component: speaker}
spec: {nodeName: node-2, hostNetwork: true, containers: [{name: speaker, image: metallb-java}]}
status: {phase: Running, hostIP: 127.0.0.2, podIP: 127.0.0.2, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: speaker-3
  namespace: training
  labels: {app: metallb, component: speaker, app.kubernetes.io/name: metallb, app.kubernetes.io/component: speaker}
spec: {nodeName: node-3, hostNetwork: true, containers: [{name: speaker, image: metallb-java}]}
status: {phase: Running, hostIP: 127.0.0.3, podIP: 127.0.0.3, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: {name: pool, namespace: training}
spec: {addresses: [192.0.2.0/28, 192.0.2.100-192.0.2.110], autoAssign: true, avoidBuggyIPs: false}
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: {name: pool, namespace: training}
spec: {ipAddressPools: [pool], nodeSelectors: [{matchLabels: {kubernetes.io/os: linux}}]}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: training, labels: {app: web}}
spec:
  type: LoadBalancer
  clusterIP: 198.51.100.1
  clusterIPs: [198.51.100.1]
  ipFamilies: [IPv4]
  ipFamilyPolicy: SingleStack
  externalTrafficPolicy: Cluster
  ports: [{port: 80, protocol: TCP, targetPort: 8080}]
  selector: {app: web}
status: {loadBalancer: {}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: web, namespace: training, labels: {kubernetes.io/service-name: web}}
addressType: IPv4
endpoints:
- {addresses: [203.0.113.1], nodeName: node-1, conditions: {ready: true, serving: true, terminating: false}}
- {addresses: [203.0.113.2], nodeName: node-2, conditions: {ready: true, serving: true, terminating: false}}
