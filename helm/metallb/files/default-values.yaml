# Written by `make chart`: a copy of values.yaml, which templates cannot read. Do not edit.
# Default values. README.md describes every key, and those that are accepted from MetalLB's charts.

# One image for both programs; controller.image and speaker.image override it, field by field.
image:
  repository: localhost/metallb-java
  # Empty: the chart's version.
  tag: ""
  pullPolicy: IfNotPresent

imagePullSecrets: []
nameOverride: ""
fullnameOverride: ""
loadBalancerClass: ""

# Pools and advertisements that the controller creates: {name: ..., and the fields of the object's spec}.
ipAddressPools: []
l2Advertisements: []

rbac:
  create: true

tls:
  minVersion: ""
  cipherSuites: ""
  curvePreferences: ""
  controllerMetricsTLSSecret: ""
  speakerMetricsTLSSecret: ""

controller:
  enabled: true
  replicas: 1
  logLevel: info
  webhookMode: enabled
  statusPagePort: 7480
  image: {}
  command: ""
  extraArgs: []
  # Empty: RollingUpdate; with one replica the old Pod ends before the new one starts.
  strategy: {}
  serviceAccount:
    create: true
    name: ""
    annotations: {}
  securityContext:
    runAsNonRoot: true
    runAsUser: 65534
    runAsGroup: 65534
    fsGroup: 65534
  resources: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  runtimeClassName: ""
  affinity: {}
  podAnnotations: {}
  labels: {}
  livenessProbe:
    enabled: true
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    successThreshold: 1
    timeoutSeconds: 5
  readinessProbe:
    enabled: true
    failureThreshold: 3
    initialDelaySeconds: 1
    periodSeconds: 2
    successThreshold: 1
    timeoutSeconds: 5
  startupProbe:
    enabled: true
    failureThreshold: 60
    periodSeconds: 2
  extraContainers: []

speaker:
  enabled: true
  logLevel: info
  tolerateMaster: true
  memberlist:
    enabled: true
    mlBindPort: 7946
    mlBindAddrOverride: ""
    mlSecretKeyPath: /etc/ml_secret_key
  excludeInterfaces:
    enabled: true
  ignoreExcludeLB: false
  wanConfig: false
  standIn: 2m
  bgp:
    # false: BGPPeers and the other BGP objects are ignored.
    enabled: true
    cordon: deprefer
    drainTime: 2s
    localDelay: 0s
  # Empty: <full name>-memberlist.
  secretName: ""
  image: {}
  command: ""
  extraArgs: []
  updateStrategy:
    type: RollingUpdate
  serviceAccount:
    create: true
    name: ""
    annotations: {}
  securityContext: {}
  resources: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  runtimeClassName: ""
  affinity: {}
  podAnnotations: {}
  labels: {}
  livenessProbe:
    enabled: true
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    successThreshold: 1
    timeoutSeconds: 5
  readinessProbe:
    enabled: true
    failureThreshold: 3
    initialDelaySeconds: 1
    periodSeconds: 2
    successThreshold: 1
    timeoutSeconds: 5
  startupProbe:
    enabled: true
    failureThreshold: 60
    periodSeconds: 2
  extraContainers: []

crds:
  enabled: true
  # false: an installation of frr-k8s brings the definition of BGPSessionState.
  bgpSessionState: true
  # Ignore: while no controller answers, objects are stored without validation, and the controller reports what is wrong later.
  validationFailurePolicy: Ignore

networkpolicies:
  enabled: false
  defaultDeny: false
  apiPort: 6443

prometheus:
  scrapeAnnotations: false
  metricsPort: 7472
  # Empty: plain HTTP, unless other values imply HTTPS.
  secureMetrics:
  rbacPrometheus: true
  serviceAccount: ""
  namespace: ""
  podMonitor:
    enabled: false
    additionalLabels: {}
    annotations: {}
    jobLabel: app.kubernetes.io/name
    interval: ""
    metricRelabelings: []
    relabelings: []
  serviceMonitor:
    enabled: false
    speaker:
      additionalLabels: {}
      annotations: {}
      tlsConfig:
        insecureSkipVerify: true
    controller:
      additionalLabels: {}
      annotations: {}
      tlsConfig:
        insecureSkipVerify: true
    jobLabel: app.kubernetes.io/name
    interval: ""
    metricRelabelings: []
    relabelings: []
  # Alerts for the Prometheus Operator; their texts and conditions are in files/prometheus/rules.yaml.
  prometheusRule:
    enabled: false
    additionalLabels: {}
    annotations: {}
    staleConfig:
      enabled: true
      labels:
        severity: warning
    configNotLoaded:
      enabled: true
      labels:
        severity: warning
    addressPoolExhausted:
      enabled: true
      labels:
        severity: critical
      # Regular expression for pools that may be full.
      excludePools: ""
    addressPoolUsage:
      enabled: true
      thresholds:
      - percent: 75
        labels:
          severity: warning
      - percent: 85
        labels:
          severity: warning
      - percent: 95
        labels:
          severity: critical
      excludePools: ""
    bgpSessionDown:
      enabled: true
      labels:
        severity: critical
    servicesPending:
      enabled: true
      labels:
        severity: warning
    addressConflict:
      enabled: true
      labels:
        severity: critical
    splitBrainAvoided:
      enabled: true
      labels:
        severity: warning
    noSpeaker:
      enabled: true
      labels:
        severity: critical
    # Additional rules, in Prometheus' format.
    extraAlerts: []

grafana:
  # The dashboard as a ConfigMap, which the sidecar of Grafana's chart finds by its label.
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"
    annotations: {}
