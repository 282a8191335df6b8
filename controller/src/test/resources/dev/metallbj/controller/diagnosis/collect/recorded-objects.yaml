# Objects that the speakers of each commit stored or used in the lab, without managedFields, UIDs and resourceVersions.
f5da388b:
- apiVersion: metallb.io/v1beta1
  kind: ConfigurationState
  metadata:
    labels: {metallb.io/component-type: speaker, metallb.io/node-name: node-a}
    name: speaker-node-a
    namespace: metallb-system
  status:
    conditions:
    - {lastTransitionTime: '2027-01-08T22:00:50Z', message: '', reason: Reconciled, status: 'True', type: configReconcilerValid}
    - {lastTransitionTime: '2027-01-08T22:00:50Z', message: 0.1.0, reason: Reported, status: 'True', type: speakerVersion}
    - {lastTransitionTime: '2027-01-08T22:00:50Z', message: 'eth0 02:00:c6:33:64:0b up', reason: Reported, status: 'True',
      type: nodeLinks}
    result: Valid
- apiVersion: v1
  kind: Event
  metadata:
    name: format-3.18f8ea497066f420
    namespace: shop
    creationTimestamp: '2027-01-08T22:00:52Z'
    annotations: {metallb.io/move-cause: new, metallb.io/silent-millis: '0'}
  involvedObject: {kind: Service, namespace: shop, name: format-3, apiVersion: v1}
  reason: nodeAssigned
  message: announcing from node "node-b" with protocol "layer2"
  source: {component: metallb-speaker, host: node-b}
  firstTimestamp: '2027-01-08T22:00:52Z'
  lastTimestamp: '2027-01-08T22:00:52Z'
  count: 1
  type: Normal
  eventTime: null
  reportingComponent: metallb-speaker
  reportingInstance: node-b
- apiVersion: v1
  kind: Event
  metadata:
    name: format-3.18f8ea49b2c20a2d
    namespace: shop
    creationTimestamp: '2027-01-08T22:00:53Z'
    annotations: {metallb.io/move-cause: asked, metallb.io/moved-from: node-b, metallb.io/silent-millis: '0'}
  involvedObject: {kind: Service, namespace: shop, name: format-3, apiVersion: v1}
  reason: nodeAssigned
  message: announcing from node "node-a" with protocol "layer2"
  source: {component: metallb-speaker, host: node-a}
  firstTimestamp: '2027-01-08T22:00:53Z'
  lastTimestamp: '2027-01-08T22:00:53Z'
  count: 1
  type: Normal
  eventTime: null
  reportingComponent: metallb-speaker
  reportingInstance: node-a
- apiVersion: metallb.io/v1beta2
  kind: BGPPeer
  metadata: {name: router, namespace: metallb-system}
  spec: {disableMP: false, dualStackAddressFamily: false, myASN: 64512, peerASN: 64513, peerAddress: 198.51.100.101,
    peerPort: 179}
- apiVersion: metallb.io/v1beta1
  kind: BGPAdvertisement
  metadata: {name: routed, namespace: metallb-system}
  spec:
    aggregationLength: 32
    aggregationLengthV6: 128
    ipAddressPools: [routed]
- apiVersion: metallb.io/v1beta1
  kind: ServiceBGPStatus
  metadata:
    labels: {metallb.io/node: node-a, metallb.io/service-name: routed, metallb.io/service-namespace: shop}
    name: bgp-11912f788ae2
    namespace: metallb-system
    ownerReferences:
    - {apiVersion: v1, kind: Pod, name: speaker-node-a}
  status:
    node: node-a
    peers: [router]
    serviceName: routed
    serviceNamespace: shop
- apiVersion: frrk8s.metallb.io/v1beta1
  kind: BGPSessionState
  metadata:
    annotations: {metallb.io/peer: router, metallb.io/reason: 'the port 198.51.100.101:179 is closed: check peerPort,
        that BGP runs on the router, and that 198.51.100.11 is one of its neighbours', metallb.io/routes: '0', metallb.io/since: '2027-01-08T22:00:53Z'}
    labels: {frrk8s.metallb.io/node: node-a, frrk8s.metallb.io/peer: 198.51.100.101, metallb.io/node: node-a}
    name: node-a-5cabd95ed59c
    namespace: metallb-system
    ownerReferences:
    - {apiVersion: v1, kind: Pod, name: speaker-node-a}
  status: {bfdStatus: N/A, bgpStatus: Active, node: node-a, peer: 198.51.100.101, vrf: ''}
01b32dc6:
- apiVersion: metallb.io/v1beta1
  kind: ConfigurationState
  metadata:
    labels: {metallb.io/component-type: speaker, metallb.io/node-name: node-a}
    name: speaker-node-a
    namespace: metallb-system
  status:
    conditions:
    - {lastTransitionTime: '2027-01-08T22:01:28Z', message: '', reason: Reconciled, status: 'True', type: configReconcilerValid}
    - {lastTransitionTime: '2027-01-08T22:01:28Z', message: 0.3.0, reason: Reported, status: 'True', type: speakerVersion}
    - {lastTransitionTime: '2027-01-08T22:01:28Z', message: 'eth0 02:00:c6:33:64:0b up', reason: Reported, status: 'True',
      type: nodeLinks}
    - {lastTransitionTime: '2027-01-08T22:01:28Z', message: 'ruleSet=5 ignoreExcludeLB=false gossipPort=7946 starting=false
        complete=true standInFor= failoverMillis=300

        eth0 families=IPV4,IPV6 networks=IPV4/24/c6336400,IPV6/64/b1a5822a', reason: Reported, status: 'True', type: electionSettings}
    result: Valid
b59c54a6:
- apiVersion: metallb.io/v1beta1
  kind: ConfigurationState
  metadata:
    labels: {metallb.io/component-type: speaker, metallb.io/node-name: node-a}
    name: speaker-node-a
    namespace: metallb-system
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: node-a}
  status:
    conditions:
    - {lastTransitionTime: '2027-01-08T22:02:22Z', message: '', reason: Reconciled, status: 'True', type: configReconcilerValid}
    - {lastTransitionTime: '2027-01-08T22:02:22Z', message: 0.8.9, reason: Reported, status: 'True', type: speakerVersion}
    - {lastTransitionTime: '2027-01-08T22:02:22Z', message: 'eth0 02:00:c6:33:64:0b up', reason: Reported, status: 'True',
      type: nodeLinks}
    - {lastTransitionTime: '2027-01-08T22:02:22Z', message: 'eth0 198.51.100.0/24 2001:db8:51::/64', reason: Reported,
      status: 'True', type: nodeSubnets}
    - {lastTransitionTime: '2027-01-08T22:02:22Z', message: 'ruleSet=7 ignoreExcludeLB=false gossipPort=7946 starting=false
        complete=true standInFor= failoverMillis=300

        eth0 families=IPV4,IPV6 networks=IPV4/24/c6336400,IPV6/64/b1a5822a', reason: Reported, status: 'True', type: electionSettings}
    result: Valid
- apiVersion: metallb.io/v1beta1
  kind: BGPAdvertisement
  metadata: {name: routed, namespace: metallb-system}
  spec:
    aggregationLength: 32
    aggregationLengthV6: 128
    asPathPrepend: 3
    ipAddressPools: [routed]
- apiVersion: v1
  kind: Event
  metadata:
    name: web.18f8ea6057b10fdf
    namespace: shop
    creationTimestamp: '2027-01-08T22:02:30Z'
    annotations: {metallb.io/moved-from: node-b, metallb.io/silent-millis: '3016'}
  involvedObject: {kind: Service, namespace: shop, name: web, apiVersion: v1}
  reason: announceFailed
  message: 'LB IP "192.0.2.25" is not announced: the service has no ready endpoints; check that its Pods and their
    nodes are ready, and that its selector matches them'
  source: {component: metallb-speaker, host: node-b}
  firstTimestamp: '2027-01-08T22:02:30Z'
  lastTimestamp: '2027-01-08T22:02:30Z'
  count: 1
  type: Warning
  eventTime: null
  reportingComponent: metallb-speaker
  reportingInstance: node-b
- apiVersion: v1
  kind: Event
  metadata:
    name: web.18f8ea605fa6e250
    namespace: shop
    creationTimestamp: '2027-01-08T22:02:30Z'
    annotations: {metallb.io/move-cause: rules, metallb.io/silent-millis: '3143'}
  involvedObject: {kind: Service, namespace: shop, name: web, apiVersion: v1}
  reason: nodeAssigned
  message: announcing from node "node-b" with protocol "layer2"
  source: {component: metallb-speaker, host: node-b}
  firstTimestamp: '2027-01-08T22:02:30Z'
  lastTimestamp: '2027-01-08T22:02:30Z'
  count: 1
  type: Normal
  eventTime: null
  reportingComponent: metallb-speaker
  reportingInstance: node-b
e288d439:
- apiVersion: metallb.io/v1beta1
  kind: ConfigurationState
  metadata:
    labels: {metallb.io/component-type: speaker, metallb.io/node-name: node-a}
    name: speaker-node-a
    namespace: metallb-system
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: node-a}
  status:
    conditions:
    - {lastTransitionTime: '2027-01-09T15:47:02Z', message: '', reason: Reconciled, status: 'True', type: configReconcilerValid}
    - {lastTransitionTime: '2027-01-09T15:47:02Z', message: 0.9.0, reason: Reported, status: 'True', type: speakerVersion}
    - {lastTransitionTime: '2027-01-09T15:47:02Z', message: 'eth0 02:00:c6:33:64:0b up', reason: Reported, status: 'True',
      type: nodeLinks}
    - {lastTransitionTime: '2027-01-09T15:47:02Z', message: 'eth0 198.51.100.0/24 2001:db8:51::/64', reason: Reported,
      status: 'True', type: nodeSubnets}
    - {lastTransitionTime: '2027-01-09T15:47:04Z', message: '198.51.100.254, 2001:db8:51::fe', reason: Reported,
      status: 'True', type: defaultGateways}
    - {lastTransitionTime: '2027-01-09T15:47:02Z', message: 'ruleSet=7 ignoreExcludeLB=false gossipPort=7946 starting=false
        complete=true standInFor= failoverMillis=300

        eth0 families=IPV4,IPV6 networks=IPV4/24/c6336400,IPV6/64/b1a5822a', reason: Reported, status: 'True', type: electionSettings}
    result: Valid
