# Copied from values.yaml by `make chart`, because templates cannot read that file. Do not edit.
# Default values. README.md describes every key, including the keys accepted for compatibility with MetalLB's charts.

# The controller and the speaker share one image. controller.image and speaker.image override individual fields.
image:
  repository: localhost/metallb-java
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent

imagePullSecrets: []
nameOverride: ""
fullnameOverride: ""
loadBalancerClass: ""

# IPAddressPools and L2Advertisements for the controller to create. Each entry has a name and the object's spec fields,
# for example {name: lan, addresses: [192.0.2.10-192.0.2.50]}.
ipAddressPools: []
l2Advertisements: []

rbac:
  create: true

migration:
  # Keeps the permissions of MetalLB's Pods. If unset, Helm enables it while the release has such Pods. Argo CD cannot
  # detect them, so set it to true there until the migration is complete.
  enabled:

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
  # Set to false if Terraform or an admission policy manages the annotations of your Services.
  annotationCopies: true
  image: {}
  command: ""
  extraArgs: []
  # Defaults to RollingUpdate. With one replica, the old Pod keeps running until the new one is ready.
  strategy: {}
  revisionHistoryLimit: 3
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
    # Further interfaces on which IPs are not announced, as Go regular expressions such as ^wg[0-9]+$.
    extraPatterns: []
  ignoreExcludeLB: false
  wanConfig: false
  # How long a node may be silent before its IPs move, from 100ms to 10s. If empty, each speaker chooses: 3s on a
  # virtual machine or if gossip uses Wi-Fi, and 300ms otherwise.
  failoverTime: ""
  standIn: 2m
  # Interval in seconds for repeating gratuitous ARP for every announced IP. 0 disables the repetition.
  gratuitousARPInterval: 0
  layer2:
    # If false, the speakers send only the ARP and NDP frames that MetalLB sends.
    probes: true
  bgp:
    # If false, the speakers ignore BGPPeers and all other BGP objects.
    enabled: true
    cordon: deprefer
    drainTime: 2s
    localDelay: 0s
  # Name of the Secret that holds the gossip key. Defaults to <fullname>-memberlist.
  secretName: ""
  image: {}
  command: ""
  extraArgs: []
  updateStrategy:
    type: RollingUpdate
  revisionHistoryLimit: 3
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
  # Set to false if frr-k8s already installs the BGPSessionState CRD.
  bgpSessionState: true
  # With Ignore, the API server stores objects without validation while the webhook is unavailable, and the controller
  # reports any errors later. With Fail, the API server rejects them.
  validationFailurePolicy: Ignore

networkpolicies:
  enabled: false
  defaultDeny: false
  apiPort: 6443

prometheus:
  scrapeAnnotations: false
  metricsPort: 7472
  # Set to true to serve metrics over HTTPS. If unset, metrics use plain HTTP unless other values imply HTTPS or the
  # release has replaced a MetalLB that served HTTPS.
  secureMetrics:
  rbacPrometheus: true
  serviceAccount: ""
  namespace: ""
  podMonitor:
    enabled: false
    tlsConfig: {}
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
      # Overrides jobLabel for the controller. With "name", the job has the same name as with MetalLB's chart.
      jobLabel: ""
      tlsConfig:
        insecureSkipVerify: true
    jobLabel: app.kubernetes.io/name
    interval: ""
    metricRelabelings: []
    relabelings: []
  # Alerts for the Prometheus Operator. The expressions and messages are in files/prometheus/rules.yaml.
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
      # Regular expression that matches the pools to exclude from this alert.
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
    staleCache:
      enabled: true
      labels:
        severity: warning
    problem:
      enabled: true
      labels:
        severity: warning
    noSpeaker:
      enabled: true
      labels:
        severity: critical
    noController:
      enabled: true
      labels:
        severity: critical
    ipNotAnnounced:
      enabled: true
      labels:
        severity: critical
      # Regular expression that matches the pools whose IPs are not meant to be announced by the speakers.
      excludePools: ""
    # Additional alerting rules, in Prometheus rule format.
    extraAlerts: []

grafana:
  # Creates a ConfigMap with the dashboard. The Grafana chart's sidecar discovers it by its labels.
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"
    annotations: {}
