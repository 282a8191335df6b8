# Rendered from helm/metallb by `make chart`, with its default values. Do not edit.
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metallb-controller
  namespace: metallb-system
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/component: controller
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metallb-speaker
  namespace: metallb-system
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/component: speaker
---
# Of the webhook's keys, which the controller writes into it; the release only owns it, as MetalLB's does.
apiVersion: v1
kind: Secret
metadata:
  name: metallb-webhook-cert
  namespace: metallb-system
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/component: controller
---
# Interfaces that carry no segment of the cluster's outside: those of containers, tunnels and other virtual things. Regular expressions.
apiVersion: v1
kind: ConfigMap
metadata:
  name: metallb-excludel2
  namespace: metallb-system
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/component: speaker
data:
  excludel2.yaml: |
    announcedInterfacesToExclude:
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
---
# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
  name: bfdprofiles.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names:
    kind: BFDProfile
    plural: bfdprofiles
    singular: bfdprofile
    listKind: BFDProfileList
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Passive Mode
      type: boolean
      jsonPath: .spec.passiveMode
    - name: Transmit Interval
      type: integer
      jsonPath: .spec.transmitInterval
    - name: Receive Interval
      type: integer
      jsonPath: .spec.receiveInterval
    - name: Multiplier
      type: integer
      jsonPath: .spec.detectMultiplier
    schema:
      openAPIV3Schema:
        description: "Timers for BFD, which finds a dead path between node and router sooner than BGP does. BGPPeers name it."
        type: object
        properties:
          apiVersion:
            description: The API group and version of this object.
            type: string
          kind:
            description: The kind of this object.
            type: string
          metadata:
            type: object
          spec:
            description: The timers.
            type: object
            properties:
              detectMultiplier:
                description: Packets missed in a row after which the router takes the node for dead. Without it 3.
                type: integer
                format: int64
                maximum: 255
                minimum: 2
                x-kubernetes-preserve-unknown-fields: true
              echoInterval:
                description: "Accepted, and without effect."
                type: integer
                format: int64
                maximum: 60000
                minimum: 10
                x-kubernetes-preserve-unknown-fields: true
              echoMode:
                description: "Accepted, but no echo packets are sent. Not for a peer that gets a pool with IPv6 addresses."
                type: boolean
                x-kubernetes-preserve-unknown-fields: true
              minimumTtl:
                description: The lowest TTL that is accepted in a multi-hop session. Without it 254.
                type: integer
                format: int64
                maximum: 254
                minimum: 1
                x-kubernetes-preserve-unknown-fields: true
              passiveMode:
                description: The node sends nothing before the router has.
                type: boolean
                x-kubernetes-preserve-unknown-fields: true
              receiveInterval:
                description: "The shortest time between the router's packets, in milliseconds. Without it 300."
                type: integer
                format: int64
                maximum: 60000
                minimum: 10
                x-kubernetes-preserve-unknown-fields: true
              transmitInterval:
                description: "The shortest time between the node's packets, in milliseconds. Without it 300."
                type: integer
                format: int64
                maximum: 60000
                minimum: 10
                x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-preserve-unknown-fields: true
          status:
            description: Not used.
            type: object
            x-kubernetes-preserve-unknown-fields: true
        x-kubernetes-preserve-unknown-fields: true
---
# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
  name: bgpadvertisements.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names:
    kind: BGPAdvertisement
    plural: bgpadvertisements
    singular: bgpadvertisement
    listKind: BGPAdvertisementList
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: IPAddressPools
      type: string
      jsonPath: .spec.ipAddressPools
    - name: IPAddressPool Selectors
      type: string
      jsonPath: .spec.ipAddressPoolSelectors
    - name: Peers
      type: string
      jsonPath: .spec.peers
    - name: Node Selectors
      type: string
      jsonPath: .spec.nodeSelectors
      priority: 10
    schema:
      openAPIV3Schema:
        description: "Announces the addresses of pools by BGP, and selects the nodes, routers and Services for that."
        type: object
        properties:
          apiVersion:
            description: The API group and version of this object.
            type: string
          kind:
            description: The kind of this object.
            type: string
          metadata:
            type: object
          spec:
            description: "What to announce, from where and to whom. Without it every node announces every pool to every router."
            type: object
            properties:
              aggregationLength:
                description: Prefix length of IPv4 routes. Not shorter than that of the largest block in each entry of the pools.
                type: integer
                format: int64
                default: 32
                maximum: 32
                minimum: 1
                x-kubernetes-preserve-unknown-fields: true
              aggregationLengthV6:
                description: Prefix length of IPv6 routes. Not shorter than that of the largest block in each entry of the pools.
                type: integer
                format: int64
                default: 128
                maximum: 128
                minimum: 0
                x-kubernetes-preserve-unknown-fields: true
              communities:
                description: "Communities of the routes: 64512:100, large:64512:1:2, a name from a Community, or one of no-export, no-advertise, no-peer, blackhole and graceful-shutdown."
                type: array
                items:
                  type: string
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
              ipAddressPoolSelectors:
                description: "IPAddressPools to announce, by their labels. One matching selector is enough."
                type: array
                items:
                  type: object
                  properties:
                    matchExpressions:
                      description: "Requirements on labels; all must be met, as well as those of matchLabels."
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            description: The label's name.
                            type: string
                            x-kubernetes-preserve-unknown-fields: true
                          operator:
                            description: "In: the label has one of the values. NotIn: it has none of them, or does not exist. Exists, DoesNotExist: the label exists or not, whatever its value."
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                            x-kubernetes-preserve-unknown-fields: true
                          values:
                            description: "At least one for In and NotIn, none for Exists and DoesNotExist."
                            type: array
                            items:
                              type: string
                              x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-list-type: atomic
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - key
                        - operator
                        x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-list-type: atomic
                      x-kubernetes-preserve-unknown-fields: true
                    matchLabels:
                      description: Labels and their required values; all must match. The value * matches any value of a label that exists.
                      type: object
                      additionalProperties:
                        type: string
                        x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-map-type: atomic
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
              ipAddressPools:
                description: "Names of the IPAddressPools to announce, in addition to those that match ipAddressPoolSelectors. Without either, all pools."
                type: array
                items:
                  type: string
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
              localPref:
                description: "The local preference, sent to iBGP peers only; the higher wins. Without it, or with 0, it is 100."
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 0
                x-kubernetes-preserve-unknown-fields: true
              nodeSelectors:
                description: "Nodes that announce, by their labels. One matching selector is enough; none means every node."
                type: array
                items:
                  type: object
                  properties:
                    matchExpressions:
                      description: "Requirements on labels; all must be met, as well as those of matchLabels."
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            description: The label's name.
                            type: string
                            x-kubernetes-preserve-unknown-fields: true
                          operator:
                            description: "In: the label has one of the values. NotIn: it has none of them, or does not exist. Exists, DoesNotExist: the label exists or not, whatever its value."
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                            x-kubernetes-preserve-unknown-fields: true
                          values:
                            description: "At least one for In and NotIn, none for Exists and DoesNotExist."
                            type: array
                            items:
                              type: string
                              x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-list-type: atomic
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - key
                        - operator
                        x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-list-type: atomic
                      x-kubernetes-preserve-unknown-fields: true
                    matchLabels:
                      description: Labels and their required values; all must match. The value * matches any value of a label that exists.
                      type: object
                      additionalProperties:
                        type: string
                        x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-map-type: atomic
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
              peers:
                description: Names of the BGPPeers to announce to. None means all.
                type: array
                items:
                  type: string
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
              serviceSelectors:
                description: "Services to announce, by their labels. One matching selector is enough; none means every Service. Not together with aggregation."
                type: array
                items:
                  type: object
                  properties:
                    matchExpressions:
                      description: "Requirements on labels; all must be met, as well as those of matchLabels."
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            description: The label's name.
                            type: string
                            x-kubernetes-preserve-unknown-fields: true
                          operator:
                            description: "In: the label has one of the values. NotIn: it has none of them, or does not exist. Exists, DoesNotExist: the label exists or not, whatever its value."
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                            x-kubernetes-preserve-unknown-fields: true
                          values:
                            description: "At least one for In and NotIn, none for Exists and DoesNotExist."
                            type: array
                            items:
                              type: string
                              x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-list-type: atomic
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - key
                        - operator
                        x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-list-type: atomic
                      x-kubernetes-preserve-unknown-fields: true
                    matchLabels:
                      description: Labels and their required values; all must match. The value * matches any value of a label that exists.
                      type: object
                      additionalProperties:
                        type: string
                        x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-map-type: atomic
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - message: serviceSelectors need aggregationLength 32 and aggregationLengthV6 128
              rule: '!has(self.serviceSelectors) || size(self.serviceSelectors) == 0 || (self.aggregationLength == 32 && self.aggregationLengthV6 == 128)'
            x-kubernetes-preserve-unknown-fields: true
          status:
            description: Not used.
            type: object
            x-kubernetes-preserve-unknown-fields: true
        x-kubernetes-preserve-unknown-fields: true
---
# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
  name: bgppeers.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names:
    kind: BGPPeer
    plural: bgppeers
    singular: bgppeer
    listKind: BGPPeerList
  conversion:
    strategy: Webhook
    webhook:
      clientConfig:
        service:
          name: metallb-webhook-service
          namespace: metallb-system
          path: /convert
          port: 443
      conversionReviewVersions: [v1]
  versions:
  - name: v1beta1
    served: true
    storage: false
    deprecated: true
    deprecationWarning: metallb.io/v1beta1 BGPPeer is deprecated; use metallb.io/v1beta2
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Address
      type: string
      jsonPath: .spec.peerAddress
    - name: ASN
      type: string
      jsonPath: .spec.peerASN
    - name: BFD Profile
      type: string
      jsonPath: .spec.bfdProfile
    - name: Multi Hops
      type: string
      jsonPath: .spec.ebgpMultiHop
    schema:
      openAPIV3Schema:
        description: A router that the nodes announce addresses to by BGP.
        type: object
        properties:
          apiVersion:
            description: The API group and version of this object.
            type: string
          kind:
            description: The kind of this object.
            type: string
          metadata:
            type: object
          spec:
            description: "The router, and how the nodes talk to it."
            type: object
            properties:
              bfdProfile:
                description: Name of a BFDProfile. Without it the session has no BFD.
                type: string
                x-kubernetes-preserve-unknown-fields: true
              connectTime:
                description: "The longest pause between two attempts to connect: whole seconds, 1s to 65535s. Without it 30s."
                type: string
                x-kubernetes-validations:
                - message: "connectTime must be whole seconds, 1s to 65535s"
                  rule: duration(self).getSeconds() >= 1 && duration(self).getSeconds() <= 65535 && duration(self).getMilliseconds() % 1000 == 0
                x-kubernetes-preserve-unknown-fields: true
              disableMP:
                description: Deprecated and without effect; see dualStackAddressFamily.
                type: boolean
                default: false
                x-kubernetes-preserve-unknown-fields: true
              dualStackAddressFamily:
                description: Sends IPv4 and IPv6 routes on this session. Otherwise only those of the family of peerAddress.
                type: boolean
                default: false
                x-kubernetes-preserve-unknown-fields: true
              dynamicASN:
                description: "Takes the AS number from the router: internal accepts that of the nodes, external any other."
                type: string
                enum:
                - internal
                - external
                x-kubernetes-preserve-unknown-fields: true
              ebgpMultiHop:
                description: The router is in another AS and more than one hop away. Selects multi-hop BFD.
                type: boolean
                x-kubernetes-preserve-unknown-fields: true
              enableGracefulRestart:
                description: Asks the router to keep the routes while a speaker restarts. Cannot be changed once it is set.
                type: boolean
                x-kubernetes-validations:
                - message: enableGracefulRestart cannot be changed; delete the BGPPeer and create it again
                  rule: self == oldSelf
                x-kubernetes-preserve-unknown-fields: true
              holdTime:
                description: "Silence after which the session ends: 3s to 65535s, or 0s for never. Without it three times keepaliveTime, or 90s."
                type: string
                x-kubernetes-preserve-unknown-fields: true
              interface:
                description: The node's interface for an unnumbered session. The router is found by its router advertisements.
                type: string
                x-kubernetes-preserve-unknown-fields: true
              keepaliveTime:
                description: "Time between two keepalives, at most holdTime. Without it a third of holdTime."
                type: string
                x-kubernetes-preserve-unknown-fields: true
              localASN:
                description: "Shown to this router instead of myASN, in the session and in the AS path."
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 1
                x-kubernetes-preserve-unknown-fields: true
              myASN:
                description: The AS number of the nodes; not 0.
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 0
                x-kubernetes-preserve-unknown-fields: true
              nodeSelectors:
                description: "Nodes that connect to this router, by their labels. One matching selector is enough; none means every node."
                type: array
                items:
                  type: object
                  properties:
                    matchExpressions:
                      description: "Requirements on labels; all must be met, as well as those of matchLabels."
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            description: The label's name.
                            type: string
                            x-kubernetes-preserve-unknown-fields: true
                          operator:
                            description: "In: the label has one of the values. NotIn: it has none of them, or does not exist. Exists, DoesNotExist: the label exists or not, whatever its value."
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                            x-kubernetes-preserve-unknown-fields: true
                          values:
                            description: "At least one for In and NotIn, none for Exists and DoesNotExist."
                            type: array
                            items:
                              type: string
                              x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-list-type: atomic
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - key
                        - operator
                        x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-list-type: atomic
                      x-kubernetes-preserve-unknown-fields: true
                    matchLabels:
                      description: Labels and their required values; all must match. The value * matches any value of a label that exists.
                      type: object
                      additionalProperties:
                        type: string
                        x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-map-type: atomic
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
              password:
                description: "The password for TCP MD5, at most 80 bytes. Whoever may read this object sees it; prefer passwordSecret."
                type: string
                x-kubernetes-preserve-unknown-fields: true
              passwordSecret:
                description: "A Secret of type kubernetes.io/basic-auth with the key password, instead of the field password."
                type: object
                properties:
                  name:
                    description: The Secret's name.
                    type: string
                    x-kubernetes-preserve-unknown-fields: true
                  namespace:
                    description: "Not used: the Secret must be in the namespace of the BGPPeer."
                    type: string
                    x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
              peerASN:
                description: The AS number of the router. Set either this or dynamicASN.
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 0
                x-kubernetes-preserve-unknown-fields: true
              peerAddress:
                description: The router's IPv4 or IPv6 address. Set either this or interface.
                type: string
                x-kubernetes-preserve-unknown-fields: true
              peerPort:
                description: The router's TCP port.
                type: integer
                format: int64
                maximum: 16384
                minimum: 0
                x-kubernetes-preserve-unknown-fields: true
              routerID:
                description: "The BGP identifier of the nodes, an IPv4 address. Without it each node takes an address of its own."
                type: string
                x-kubernetes-preserve-unknown-fields: true
              sourceAddress:
                description: The address to connect from. It must exist on every selected node.
                type: string
                x-kubernetes-preserve-unknown-fields: true
              vrf:
                description: The node's VRF device that the session and BFD use.
                type: string
                x-kubernetes-preserve-unknown-fields: true
            required:
            - myASN
            x-kubernetes-preserve-unknown-fields: true
          status:
            description: Not used.
            type: object
            x-kubernetes-preserve-unknown-fields: true
        x-kubernetes-preserve-unknown-fields: true
  - name: v1beta2
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Address
      type: string
      jsonPath: .spec.peerAddress
    - name: ASN
      type: string
      jsonPath: .spec.peerASN
    - name: BFD Profile
      type: string
      jsonPath: .spec.bfdProfile
    - name: Multi Hops
      type: string
      jsonPath: .spec.ebgpMultiHop
    schema:
      openAPIV3Schema:
        description: A router that the nodes announce addresses to by BGP.
        type: object
        properties:
          apiVersion:
            description: The API group and version of this object.
            type: string
          kind:
            description: The kind of this object.
            type: string
          metadata:
            type: object
          spec:
            description: "The router, and how the nodes talk to it."
            type: object
            properties:
              bfdProfile:
                description: Name of a BFDProfile. Without it the session has no BFD.
                type: string
                x-kubernetes-preserve-unknown-fields: true
              connectTime:
                description: "The longest pause between two attempts to connect: whole seconds, 1s to 65535s. Without it 30s."
                type: string
                x-kubernetes-validations:
                - message: "connectTime must be whole seconds, 1s to 65535s"
                  rule: duration(self).getSeconds() >= 1 && duration(self).getSeconds() <= 65535 && duration(self).getMilliseconds() % 1000 == 0
                x-kubernetes-preserve-unknown-fields: true
              disableMP:
                description: Deprecated and without effect; see dualStackAddressFamily.
                type: boolean
                default: false
                x-kubernetes-preserve-unknown-fields: true
              dualStackAddressFamily:
                description: Sends IPv4 and IPv6 routes on this session. Otherwise only those of the family of peerAddress.
                type: boolean
                default: false
                x-kubernetes-preserve-unknown-fields: true
              dynamicASN:
                description: "Takes the AS number from the router: internal accepts that of the nodes, external any other."
                type: string
                enum:
                - internal
                - external
                x-kubernetes-preserve-unknown-fields: true
              ebgpMultiHop:
                description: The router is in another AS and more than one hop away. Selects multi-hop BFD.
                type: boolean
                x-kubernetes-preserve-unknown-fields: true
              enableGracefulRestart:
                description: Asks the router to keep the routes while a speaker restarts. Cannot be changed once it is set.
                type: boolean
                x-kubernetes-validations:
                - message: enableGracefulRestart cannot be changed; delete the BGPPeer and create it again
                  rule: self == oldSelf
                x-kubernetes-preserve-unknown-fields: true
              holdTime:
                description: "Silence after which the session ends: 3s to 65535s, or 0s for never. Without it three times keepaliveTime, or 90s."
                type: string
                x-kubernetes-preserve-unknown-fields: true
              interface:
                description: The node's interface for an unnumbered session. The router is found by its router advertisements.
                type: string
                x-kubernetes-preserve-unknown-fields: true
              keepaliveTime:
                description: "Time between two keepalives, at most holdTime. Without it a third of holdTime."
                type: string
                x-kubernetes-preserve-unknown-fields: true
              localASN:
                description: "Shown to this router instead of myASN, in the session and in the AS path."
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 1
                x-kubernetes-preserve-unknown-fields: true
              myASN:
                description: The AS number of the nodes; not 0.
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 0
                x-kubernetes-preserve-unknown-fields: true
              nodeSelectors:
                description: "Nodes that connect to this router, by their labels. One matching selector is enough; none means every node."
                type: array
                items:
                  type: object
                  properties:
                    matchExpressions:
                      description: "Requirements on labels; all must be met, as well as those of matchLabels."
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            description: The label's name.
                            type: string
                            x-kubernetes-preserve-unknown-fields: true
                          operator:
                            description: "In: the label has one of the values. NotIn: it has none of them, or does not exist. Exists, DoesNotExist: the label exists or not, whatever its value."
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                            x-kubernetes-preserve-unknown-fields: true
                          values:
                            description: "At least one for In and NotIn, none for Exists and DoesNotExist."
                            type: array
                            items:
                              type: string
                              x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-list-type: atomic
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - key
                        - operator
                        x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-list-type: atomic
                      x-kubernetes-preserve-unknown-fields: true
                    matchLabels:
                      description: Labels and their required values; all must match. The value * matches any value of a label that exists.
                      type: object
                      additionalProperties:
                        type: string
                        x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-map-type: atomic
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
              password:
                description: "The password for TCP MD5, at most 80 bytes. Whoever may read this object sees it; prefer passwordSecret."
                type: string
                x-kubernetes-preserve-unknown-fields: true
              passwordSecret:
                description: "A Secret of type kubernetes.io/basic-auth with the key password, instead of the field password."
                type: object
                properties:
                  name:
                    description: The Secret's name.
                    type: string
                    x-kubernetes-preserve-unknown-fields: true
                  namespace:
                    description: "Not used: the Secret must be in the namespace of the BGPPeer."
                    type: string
                    x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
              peerASN:
                description: The AS number of the router. Set either this or dynamicASN.
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 0
                x-kubernetes-preserve-unknown-fields: true
              peerAddress:
                description: The router's IPv4 or IPv6 address. Set either this or interface.
                type: string
                x-kubernetes-preserve-unknown-fields: true
              peerPort:
                description: The router's TCP port.
                type: integer
                format: int64
                default: 179
                maximum: 16384
                minimum: 1
                x-kubernetes-preserve-unknown-fields: true
              routerID:
                description: "The BGP identifier of the nodes, an IPv4 address. Without it each node takes an address of its own."
                type: string
                x-kubernetes-preserve-unknown-fields: true
              sourceAddress:
                description: The address to connect from. It must exist on every selected node.
                type: string
                x-kubernetes-preserve-unknown-fields: true
              vrf:
                description: The node's VRF device that the session and BFD use.
                type: string
                x-kubernetes-preserve-unknown-fields: true
            required:
            - myASN
            x-kubernetes-preserve-unknown-fields: true
          status:
            description: Not used.
            type: object
            x-kubernetes-preserve-unknown-fields: true
        x-kubernetes-preserve-unknown-fields: true
---
# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
  name: bgpsessionstates.frrk8s.metallb.io
spec:
  group: frrk8s.metallb.io
  scope: Namespaced
  names:
    kind: BGPSessionState
    plural: bgpsessionstates
    singular: bgpsessionstate
    listKind: BGPSessionStateList
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Node
      type: string
      jsonPath: .status.node
    - name: Peer
      type: string
      jsonPath: .status.peer
    - name: VRF
      type: string
      jsonPath: .status.vrf
    - name: BGP
      type: string
      jsonPath: .status.bgpStatus
    - name: BFD
      type: string
      jsonPath: .status.bfdStatus
    - name: Reason
      type: string
      jsonPath: .metadata.annotations.metallb\.io/reason
    schema:
      openAPIV3Schema:
        description: The state of the BGP session between one node and one router. Written by the speaker on that node.
        type: object
        properties:
          apiVersion:
            description: The API group and version of this object.
            type: string
          kind:
            description: The kind of this object.
            type: string
          metadata:
            type: object
          spec:
            description: Not used; may be left out.
            type: object
          status:
            description: The session.
            type: object
            properties:
              bfdStatus:
                description: "Up, Down, or N/A without a BFDProfile."
                type: string
              bgpStatus:
                description: "Idle, Connect, Active, OpenSent, OpenConfirm or Established."
                type: string
              node:
                description: The node's name.
                type: string
              peer:
                description: "The router: an IPv4 address, an IPv6 address written out with - for :, or the interface of an unnumbered session."
                type: string
              vrf:
                description: The VRF; none means the default one.
                type: string
---
# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
  name: communities.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names:
    kind: Community
    plural: communities
    singular: community
    listKind: CommunityList
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources:
      status: {}
    schema:
      openAPIV3Schema:
        description: "Names for BGP communities, for use in BGPAdvertisements."
        type: object
        properties:
          apiVersion:
            description: The API group and version of this object.
            type: string
          kind:
            description: The kind of this object.
            type: string
          metadata:
            type: object
          spec:
            description: The names.
            type: object
            properties:
              communities:
                description: Each name may be defined once in the namespace.
                type: array
                items:
                  type: object
                  properties:
                    name:
                      description: What BGPAdvertisements call the community.
                      type: string
                      x-kubernetes-preserve-unknown-fields: true
                    value:
                      description: "Two 16-bit numbers, such as 64512:100, or large: and three 32-bit numbers, such as large:64512:1:2."
                      type: string
                      x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-preserve-unknown-fields: true
          status:
            description: Not used.
            type: object
            x-kubernetes-preserve-unknown-fields: true
        x-kubernetes-preserve-unknown-fields: true
---
# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
  name: configurationstates.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names:
    kind: ConfigurationState
    plural: configurationstates
    singular: configurationstate
    listKind: ConfigurationStateList
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Result
      type: string
      jsonPath: .status.result
    - name: ErrorSummary
      type: string
      jsonPath: .status.errorSummary
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    schema:
      openAPIV3Schema:
        description: Whether the controller or a speaker can use the current configuration. Each of them writes its own.
        type: object
        properties:
          apiVersion:
            description: The API group and version of this object.
            type: string
          kind:
            description: The kind of this object.
            type: string
          metadata:
            type: object
          spec:
            description: Not used; may be left out.
            type: object
          status:
            description: What the component reports about the configuration.
            type: object
            properties:
              conditions:
                description: "The same as conditions, for each part of the component."
                type: array
                items:
                  type: object
                  properties:
                    lastTransitionTime:
                      description: When the status last changed.
                      type: string
                      format: date-time
                    message:
                      description: Details for people; may be empty.
                      type: string
                      maxLength: 32768
                    observedGeneration:
                      description: The metadata.generation that the condition was based on.
                      type: integer
                      format: int64
                      minimum: 0
                    reason:
                      description: "Reason for the last change, one CamelCase word for programs."
                      type: string
                      maxLength: 1024
                      minLength: 1
                      pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                    status:
                      description: Status of the condition.
                      type: string
                      enum:
                      - "False"
                      - "True"
                      - Unknown
                    type:
                      description: Type of the condition in CamelCase.
                      type: string
                      maxLength: 316
                      pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              errorSummary:
                description: "What is wrong: object, field, value and remedy. Empty when nothing is wrong."
                type: string
              result:
                description: Whether the component can use the configuration.
                type: string
                enum:
                - Invalid
                - Unknown
                - Valid
---
# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
  name: ipaddresspools.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names:
    kind: IPAddressPool
    plural: ipaddresspools
    singular: ipaddresspool
    listKind: IPAddressPoolList
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Auto Assign
      type: boolean
      jsonPath: .spec.autoAssign
    - name: Avoid Buggy IPs
      type: boolean
      jsonPath: .spec.avoidBuggyIPs
    - name: Addresses
      type: string
      jsonPath: .spec.addresses
    - name: Assigned
      type: integer
      jsonPath: .status.assigned
    - name: Available
      type: integer
      jsonPath: .status.available
    - name: Assigned IPv4
      type: integer
      jsonPath: .status.assignedIPv4
      priority: 1
    - name: Available IPv4
      type: integer
      jsonPath: .status.availableIPv4
      priority: 1
    - name: Assigned IPv6
      type: integer
      jsonPath: .status.assignedIPv6
      priority: 1
    - name: Available IPv6
      type: integer
      jsonPath: .status.availableIPv6
      priority: 1
    schema:
      openAPIV3Schema:
        description: "Addresses for Services of type LoadBalancer, and which Services may use them."
        type: object
        properties:
          apiVersion:
            description: The API group and version of this object.
            type: string
          kind:
            description: The kind of this object.
            type: string
          metadata:
            type: object
          spec:
            description: "The addresses, and which Services may use them."
            type: object
            properties:
              addresses:
                description: "The addresses of this pool. Each entry is a CIDR block such as 192.0.2.0/28 or 2001:db8::/120, or a range such as 192.0.2.10-192.0.2.20. No address may be in two entries or in two pools."
                type: array
                items:
                  type: string
                minItems: 1
              autoAssign:
                description: Whether addresses are assigned from this pool to Services that request neither the pool nor an address.
                type: boolean
                default: true
              avoidBuggyIPs:
                description: "Never assign IPv4 addresses that end in .0 or .255: some old devices take them for network or broadcast addresses."
                type: boolean
                default: false
              serviceAllocation:
                description: "Restricts the pool to some Services, and sets its priority. Without it every Service may use the pool."
                type: object
                properties:
                  namespaceSelectors:
                    description: "Namespaces whose Services may use the pool, by their labels. One matching selector is enough."
                    type: array
                    items:
                      type: object
                      properties:
                        matchExpressions:
                          description: "Requirements on labels; all must be met, as well as those of matchLabels."
                          type: array
                          items:
                            type: object
                            properties:
                              key:
                                description: The label's name.
                                type: string
                              operator:
                                description: "In: the label has one of the values. NotIn: it has none of them, or does not exist. Exists, DoesNotExist: the label exists or not, whatever its value."
                                type: string
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                              values:
                                description: "At least one for In and NotIn, none for Exists and DoesNotExist."
                                type: array
                                items:
                                  type: string
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          description: Labels and their required values; all must match. The value * matches any value of a label that exists.
                          type: object
                          additionalProperties:
                            type: string
                      x-kubernetes-map-type: atomic
                  namespaces:
                    description: "Names of namespaces whose Services may use the pool, in addition to those that match namespaceSelectors. Without either, all namespaces."
                    type: array
                    items:
                      type: string
                  priority:
                    description: Pools with a lower number are tried first; those with 0 or without a number come last.
                    type: integer
                    format: int64
                  serviceSelectors:
                    description: "Services that may use the pool, by their labels. One matching selector is enough; none means every Service."
                    type: array
                    items:
                      type: object
                      properties:
                        matchExpressions:
                          description: "Requirements on labels; all must be met, as well as those of matchLabels."
                          type: array
                          items:
                            type: object
                            properties:
                              key:
                                description: The label's name.
                                type: string
                              operator:
                                description: "In: the label has one of the values. NotIn: it has none of them, or does not exist. Exists, DoesNotExist: the label exists or not, whatever its value."
                                type: string
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                              values:
                                description: "At least one for In and NotIn, none for Exists and DoesNotExist."
                                type: array
                                items:
                                  type: string
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          description: Labels and their required values; all must match. The value * matches any value of a label that exists.
                          type: object
                          additionalProperties:
                            type: string
                      x-kubernetes-map-type: atomic
            required:
            - addresses
          status:
            description: "Assigned and available addresses, counted by the controller."
            type: object
            properties:
              assigned:
                description: Number of addresses of both families assigned to Services.
                type: integer
                format: int64
              assignedIPv4:
                description: Number of IPv4 addresses assigned to Services.
                type: integer
                format: int64
              assignedIPv6:
                description: Number of IPv6 addresses assigned to Services.
                type: integer
                format: int64
              available:
                description: Number of free addresses of both families; 9223372036854775807 means that many or more.
                type: integer
                format: int64
              availableIPv4:
                description: Number of free IPv4 addresses.
                type: integer
                format: int64
              availableIPv6:
                description: Number of free IPv6 addresses; 9223372036854775807 means that many or more.
                type: integer
                format: int64
        required:
        - spec
---
# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
  name: l2advertisements.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names:
    kind: L2Advertisement
    plural: l2advertisements
    singular: l2advertisement
    listKind: L2AdvertisementList
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: IPAddressPools
      type: string
      jsonPath: .spec.ipAddressPools
    - name: IPAddressPool Selectors
      type: string
      jsonPath: .spec.ipAddressPoolSelectors
    - name: Interfaces
      type: string
      jsonPath: .spec.interfaces
    - name: Node Selectors
      type: string
      jsonPath: .spec.nodeSelectors
      priority: 10
    schema:
      openAPIV3Schema:
        description: "Announces the addresses of pools by ARP and NDP, and selects the nodes, interfaces and Services for that."
        type: object
        properties:
          apiVersion:
            description: The API group and version of this object.
            type: string
          kind:
            description: The kind of this object.
            type: string
          metadata:
            type: object
          spec:
            description: "What to announce, and from where. Without it every pool is announced, from any node and on every interface."
            type: object
            properties:
              interfaces:
                description: Names of the network interfaces to announce on. None means every interface.
                type: array
                items:
                  type: string
              ipAddressPoolSelectors:
                description: "IPAddressPools to announce, by their labels. One matching selector is enough."
                type: array
                items:
                  type: object
                  properties:
                    matchExpressions:
                      description: "Requirements on labels; all must be met, as well as those of matchLabels."
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            description: The label's name.
                            type: string
                          operator:
                            description: "In: the label has one of the values. NotIn: it has none of them, or does not exist. Exists, DoesNotExist: the label exists or not, whatever its value."
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                          values:
                            description: "At least one for In and NotIn, none for Exists and DoesNotExist."
                            type: array
                            items:
                              type: string
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      description: Labels and their required values; all must match. The value * matches any value of a label that exists.
                      type: object
                      additionalProperties:
                        type: string
                  x-kubernetes-map-type: atomic
              ipAddressPools:
                description: "Names of the IPAddressPools to announce, in addition to those that match ipAddressPoolSelectors. Without either, all pools."
                type: array
                items:
                  type: string
              nodeSelectors:
                description: "Nodes that may announce, by their labels. One matching selector is enough; none means every node."
                type: array
                items:
                  type: object
                  properties:
                    matchExpressions:
                      description: "Requirements on labels; all must be met, as well as those of matchLabels."
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            description: The label's name.
                            type: string
                          operator:
                            description: "In: the label has one of the values. NotIn: it has none of them, or does not exist. Exists, DoesNotExist: the label exists or not, whatever its value."
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                          values:
                            description: "At least one for In and NotIn, none for Exists and DoesNotExist."
                            type: array
                            items:
                              type: string
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      description: Labels and their required values; all must match. The value * matches any value of a label that exists.
                      type: object
                      additionalProperties:
                        type: string
                  x-kubernetes-map-type: atomic
              preferredNodeSelectors:
                description: Nodes to prefer among those that may announce. The weights of all matching entries are added; the node with the highest sum announces.
                type: array
                items:
                  type: object
                  properties:
                    preference:
                      description: Selects the nodes by their labels.
                      type: object
                      properties:
                        matchExpressions:
                          description: "Requirements on labels; all must be met, as well as those of matchLabels."
                          type: array
                          items:
                            type: object
                            properties:
                              key:
                                description: The label's name.
                                type: string
                              operator:
                                description: "In: the label has one of the values. NotIn: it has none of them, or does not exist. Exists, DoesNotExist: the label exists or not, whatever its value."
                                type: string
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                              values:
                                description: "At least one for In and NotIn, none for Exists and DoesNotExist."
                                type: array
                                items:
                                  type: string
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          description: Labels and their required values; all must match. The value * matches any value of a label that exists.
                          type: object
                          additionalProperties:
                            type: string
                      x-kubernetes-map-type: atomic
                    weight:
                      description: "Added to the score of each matching node, 1 to 100."
                      type: integer
                      format: int32
                      maximum: 100
                      minimum: 1
                  required:
                  - preference
                  - weight
              serviceSelectors:
                description: "Services to announce, by their labels. One matching selector is enough; none means every Service."
                type: array
                items:
                  type: object
                  properties:
                    matchExpressions:
                      description: "Requirements on labels; all must be met, as well as those of matchLabels."
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            description: The label's name.
                            type: string
                          operator:
                            description: "In: the label has one of the values. NotIn: it has none of them, or does not exist. Exists, DoesNotExist: the label exists or not, whatever its value."
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                          values:
                            description: "At least one for In and NotIn, none for Exists and DoesNotExist."
                            type: array
                            items:
                              type: string
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      description: Labels and their required values; all must match. The value * matches any value of a label that exists.
                      type: object
                      additionalProperties:
                        type: string
                  x-kubernetes-map-type: atomic
          status:
            description: Not used.
            type: object
---
# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
  name: servicebgpstatuses.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names:
    kind: ServiceBGPStatus
    plural: servicebgpstatuses
    singular: servicebgpstatus
    listKind: ServiceBGPStatusList
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Node
      type: string
      jsonPath: .status.node
    - name: Service Name
      type: string
      jsonPath: .status.serviceName
    - name: Service Namespace
      type: string
      jsonPath: .status.serviceNamespace
    schema:
      openAPIV3Schema:
        description: The routers that one node announces a Service to. Written by the speaker on that node.
        type: object
        properties:
          apiVersion:
            description: The API group and version of this object.
            type: string
          kind:
            description: The kind of this object.
            type: string
          metadata:
            type: object
          spec:
            description: Not used; may be left out.
            type: object
            x-kubernetes-preserve-unknown-fields: true
          status:
            description: Where the Service is announced.
            type: object
            properties:
              node:
                description: The node that announces the Service.
                type: string
                x-kubernetes-validations:
                - message: node cannot be changed
                  rule: self == oldSelf
                x-kubernetes-preserve-unknown-fields: true
              peers:
                description: "Names of the BGPPeers that the routes are meant for, whether the session is up or not."
                type: array
                items:
                  type: string
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-preserve-unknown-fields: true
              serviceName:
                description: The Service's name.
                type: string
                x-kubernetes-validations:
                - message: serviceName cannot be changed
                  rule: self == oldSelf
                x-kubernetes-preserve-unknown-fields: true
              serviceNamespace:
                description: The Service's namespace.
                type: string
                x-kubernetes-validations:
                - message: serviceNamespace cannot be changed
                  rule: self == oldSelf
                x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-preserve-unknown-fields: true
        x-kubernetes-preserve-unknown-fields: true
---
# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
  name: servicel2statuses.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names:
    kind: ServiceL2Status
    plural: servicel2statuses
    singular: servicel2status
    listKind: ServiceL2StatusList
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Allocated Node
      type: string
      jsonPath: .status.node
    - name: Service Name
      type: string
      jsonPath: .status.serviceName
    - name: Service Namespace
      type: string
      jsonPath: .status.serviceNamespace
    schema:
      openAPIV3Schema:
        description: "The node and interfaces that a Service is announced from. Written by the speaker on that node, one for each announced Service."
        type: object
        properties:
          apiVersion:
            description: The API group and version of this object.
            type: string
          kind:
            description: The kind of this object.
            type: string
          metadata:
            type: object
          spec:
            description: Not used; may be left out.
            type: object
          status:
            description: Where the Service is announced.
            type: object
            properties:
              interfaces:
                description: The network interfaces that the Service is announced on; none means all of them.
                type: array
                items:
                  type: object
                  properties:
                    name:
                      description: "Name of the interface, such as eth0."
                      type: string
              node:
                description: The node that announces the Service.
                type: string
                x-kubernetes-validations:
                - message: node cannot be changed
                  rule: self == oldSelf
              serviceName:
                description: The Service's name.
                type: string
                x-kubernetes-validations:
                - message: serviceName cannot be changed
                  rule: self == oldSelf
              serviceNamespace:
                description: The Service's namespace.
                type: string
                x-kubernetes-validations:
                - message: serviceNamespace cannot be changed
                  rule: self == oldSelf
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: metallb:controller
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
rules:
- apiGroups: [""]
  resources: [services, namespaces, nodes]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [services/status]
  verbs: [patch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch, list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations]
  resourceNames: [metallb-webhook-configuration]
  verbs: [get, list, watch, patch]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [bgppeers.metallb.io]
  verbs: [get, list, watch, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: metallb:speaker
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
rules:
- apiGroups: [""]
  resources: [services, nodes]
  verbs: [list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: metallb:controller
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: metallb:controller
subjects:
- kind: ServiceAccount
  name: metallb-controller
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: metallb:speaker
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: metallb:speaker
subjects:
- kind: ServiceAccount
  name: metallb-speaker
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: metallb-controller
  namespace: metallb-system
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
rules:
- apiGroups: [metallb.io]
  resources: [ipaddresspools, l2advertisements]
  verbs: [list, watch]
- apiGroups: [metallb.io]
  resources: [ipaddresspools/status]
  verbs: [patch]
- apiGroups: [metallb.io]
  resources: [configurationstates]
  verbs: [list, watch, create]
- apiGroups: [metallb.io]
  resources: [configurationstates/status]
  verbs: [patch]
- apiGroups: [metallb.io]
  resources: [servicel2statuses, servicebgpstatuses, bgppeers, bgpadvertisements]
  verbs: [list, watch]
- apiGroups: [frrk8s.metallb.io]
  resources: [bgpsessionstates]
  verbs: [list, watch]
- apiGroups: [metallb.io]
  resources: [bgppeers, bgpadvertisements, communities]
  verbs: [list]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch, create, patch]
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [metallb-webhook-cert]
  verbs: [get, list, watch, patch]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [metallb-memberlist]
  verbs: [get]
# To warn of another controller that was left in the namespace, and to wait for its Pods' end.
- apiGroups: [apps]
  resources: [deployments]
  verbs: [list]
# To say where a speaker is missing.
- apiGroups: [apps]
  resources: [daemonsets]
  verbs: [list]
# The same, and to know where speakers are ready.
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch]
# To name what MetalLB below 0.13 was configured by.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [config]
  verbs: [get]
- apiGroups: [apps]
  resources: [deployments]
  resourceNames: [metallb-controller]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: metallb-speaker
  namespace: metallb-system
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [metallb-memberlist]
  verbs: [get]
- apiGroups: [metallb.io]
  resources: [ipaddresspools, l2advertisements]
  verbs: [list, watch]
- apiGroups: [metallb.io]
  resources: [servicel2statuses]
  verbs: [list, watch, create, patch, delete]
- apiGroups: [metallb.io]
  resources: [servicel2statuses/status]
  verbs: [patch]
- apiGroups: [metallb.io]
  resources: [configurationstates]
  verbs: [list, watch, create]
- apiGroups: [metallb.io]
  resources: [configurationstates/status]
  verbs: [patch]
- apiGroups: [metallb.io]
  resources: [bgppeers, bgpadvertisements, communities, bfdprofiles]
  verbs: [list, watch]
# The passwords of BGPPeers, whose names are not known here.
- apiGroups: [""]
  resources: [secrets]
  verbs: [list, watch]
- apiGroups: [metallb.io]
  resources: [servicebgpstatuses]
  verbs: [list, watch, create, patch, delete]
- apiGroups: [metallb.io]
  resources: [servicebgpstatuses/status]
  verbs: [patch]
- apiGroups: [frrk8s.metallb.io]
  resources: [bgpsessionstates]
  verbs: [list, watch, create, patch, delete]
- apiGroups: [frrk8s.metallb.io]
  resources: [bgpsessionstates/status]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: metallb-controller
  namespace: metallb-system
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: metallb-controller
subjects:
- kind: ServiceAccount
  name: metallb-controller
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: metallb-speaker
  namespace: metallb-system
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: metallb-speaker
subjects:
- kind: ServiceAccount
  name: metallb-speaker
  namespace: metallb-system
---
apiVersion: v1
kind: Service
metadata:
  name: metallb-controller-monitor-service
  namespace: metallb-system
  labels:
    name: metallb-controller-monitor-service
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/component: controller
spec:
  type: ClusterIP
  clusterIP: None
  selector:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/component: controller
  ports:
  - name: metrics
    port: 7472
    targetPort: monitoring
    protocol: TCP
---
apiVersion: v1
kind: Service
metadata:
  name: metallb-speaker-monitor-service
  namespace: metallb-system
  labels:
    name: metallb-speaker-monitor-service
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/component: speaker
spec:
  type: ClusterIP
  clusterIP: None
  selector:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/component: speaker
  ports:
  - name: metrics
    port: 7472
    targetPort: monitoring
    protocol: TCP
---
apiVersion: v1
kind: Service
metadata:
  name: metallb-webhook-service
  namespace: metallb-system
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/component: controller
spec:
  type: ClusterIP
  # A controller that is not ready yet because it still applies the pools of the values has them checked by its own webhook.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/component: controller
  ports:
  - name: webhook
    port: 443
    targetPort: webhook-server
    protocol: TCP
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: metallb-speaker
  namespace: metallb-system
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/component: speaker
spec:
  revisionHistoryLimit: 3
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: metallb
      app.kubernetes.io/instance: metallb
      app.kubernetes.io/component: speaker
  template:
    metadata:
      labels:
        app.kubernetes.io/name: metallb
        app.kubernetes.io/instance: metallb
        app.kubernetes.io/component: speaker
        app: metallb
        component: speaker
    spec:
      serviceAccountName: metallb-speaker
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
      - key: node-role.kubernetes.io/master
        operator: Exists
        effect: NoSchedule
      - key: node-role.kubernetes.io/control-plane
        operator: Exists
        effect: NoSchedule
      # It hands its addresses over before it ends.
      terminationGracePeriodSeconds: 5
      hostNetwork: true
      containers:
      - name: speaker
        image: "localhost/metallb-java:0.2.0"
        imagePullPolicy: IfNotPresent
        command: ["/speaker"]
        args:
        - --port=7472
        - --log-level=info
        - --health-probe-bind-address=127.0.0.1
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
        - name: METALLB_ML_BIND_ADDR
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: METALLB_ML_LABELS
          value: app.kubernetes.io/name=metallb,app.kubernetes.io/instance=metallb,app.kubernetes.io/component=speaker
        - name: METALLB_ML_BIND_PORT
          value: "7946"
        - name: METALLB_ML_SECRET_KEY_PATH
          value: "/etc/ml_secret_key"
        - name: METALLB_ML_SECRET_NAME
          value: metallb-memberlist
        ports:
        - name: monitoring
          containerPort: 7472
        - name: health
          containerPort: 17472
        - name: memberlist-tcp
          containerPort: 7946
          protocol: TCP
        - name: memberlist-udp
          containerPort: 7946
          protocol: UDP
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
            host: 127.0.0.1
          failureThreshold: 3
          initialDelaySeconds: 10
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
            host: 127.0.0.1
          failureThreshold: 3
          initialDelaySeconds: 1
          periodSeconds: 2
          successThreshold: 1
          timeoutSeconds: 5
        startupProbe:
          httpGet:
            path: /healthz
            port: health
            host: 127.0.0.1
          failureThreshold: 60
          periodSeconds: 2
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
        - name: memberlist
          mountPath: /etc/ml_secret_key
          readOnly: true
        - name: metallb-excludel2
          mountPath: /etc/metallb
          readOnly: true
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 32Mi
      - name: memberlist
        secret:
          secretName: metallb-memberlist
          # In a new installation the speaker reads it from the API server as soon as the controller has made it: kubelet looks for what it could
          # not mount after 1, 2, 4, ... 32 s.
          optional: true
      - name: metallb-excludel2
        configMap:
          name: metallb-excludel2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: metallb-controller
  namespace: metallb-system
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/component: controller
spec:
  replicas: 1
  revisionHistoryLimit: 3
  strategy:
    # One after the other, as Recreate does, but applied over a Deployment of MetalLB's: a server-side apply cannot take away the
    # rollingUpdate that the API server had filled in there, and Recreate is refused beside it.
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: metallb
      app.kubernetes.io/instance: metallb
      app.kubernetes.io/component: controller
  template:
    metadata:
      labels:
        app.kubernetes.io/name: metallb
        app.kubernetes.io/instance: metallb
        app.kubernetes.io/component: controller
        app: metallb
        component: controller
    spec:
      serviceAccountName: metallb-controller
      nodeSelector:
        kubernetes.io/os: linux
      # It needs two seconds to finish its writes and give the Lease back.
      terminationGracePeriodSeconds: 10
      securityContext:
        fsGroup: 65534
        runAsGroup: 65534
        runAsNonRoot: true
        runAsUser: 65534
      containers:
      - name: controller
        image: "localhost/metallb-java:0.2.0"
        imagePullPolicy: IfNotPresent
        command: ["/controller"]
        args:
        - --port=7472
        - --log-level=info
        - --webhook-mode=enabled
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
          value: metallb-controller
        - name: METALLB_ML_SECRET_NAME
          value: metallb-memberlist
        ports:
        - name: monitoring
          containerPort: 7472
        - name: health
          containerPort: 17472
        - name: status-page
          containerPort: 7480
        - name: webhook-server
          containerPort: 9443
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
          failureThreshold: 3
          initialDelaySeconds: 10
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          failureThreshold: 3
          initialDelaySeconds: 1
          periodSeconds: 2
          successThreshold: 1
          timeoutSeconds: 5
        startupProbe:
          httpGet:
            path: /healthz
            port: health
          failureThreshold: 60
          periodSeconds: 2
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
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 32Mi
---
# What the controller writes at run time (clientConfig.caBundle) is not here.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: metallb-webhook-configuration
  labels:
    app.kubernetes.io/name: metallb
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/version: "0.2.0"
webhooks:
- name: ipaddresspoolvalidationwebhook.metallb.io
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-ipaddresspool
      port: 443
  failurePolicy: Ignore
  rules:
  - apiGroups: [metallb.io]
    apiVersions: [v1beta1]
    operations: [CREATE, UPDATE]
    resources: [ipaddresspools]
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 10
- name: l2advertisementvalidationwebhook.metallb.io
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-l2advertisement
      port: 443
  failurePolicy: Ignore
  rules:
  - apiGroups: [metallb.io]
    apiVersions: [v1beta1]
    operations: [CREATE, UPDATE]
    resources: [l2advertisements]
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 10
- name: bgppeersvalidationwebhook.metallb.io
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta2-bgppeer
      port: 443
  failurePolicy: Ignore
  rules:
  - apiGroups: [metallb.io]
    apiVersions: [v1beta2]
    operations: [CREATE, UPDATE]
    resources: [bgppeers]
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 10
- name: bgpadvertisementvalidationwebhook.metallb.io
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-bgpadvertisement
      port: 443
  failurePolicy: Ignore
  rules:
  - apiGroups: [metallb.io]
    apiVersions: [v1beta1]
    operations: [CREATE, UPDATE]
    resources: [bgpadvertisements]
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 10
- name: communityvalidationwebhook.metallb.io
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-community
      port: 443
  failurePolicy: Ignore
  rules:
  - apiGroups: [metallb.io]
    apiVersions: [v1beta1]
    operations: [CREATE, UPDATE]
    resources: [communities]
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 10
- name: bfdprofilevalidationwebhook.metallb.io
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-bfdprofile
      port: 443
  failurePolicy: Ignore
  rules:
  - apiGroups: [metallb.io]
    apiVersions: [v1beta1]
    operations: [CREATE, UPDATE]
    resources: [bfdprofiles]
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 10
# Only warns of the Services that will move. Never in the way: an uninstallation deletes the controller before the pools.
- name: ipaddresspooldeletionwebhook.metallb.io
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-ipaddresspool
      port: 443
  failurePolicy: Ignore
  rules:
  - apiGroups: [metallb.io]
    apiVersions: [v1beta1]
    operations: [DELETE]
    resources: [ipaddresspools]
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 5
# Refuses while a BGPPeer names the profile; without a controller it is not in the way either.
- name: bfdprofiledeletionwebhook.metallb.io
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-bfdprofile
      port: 443
  failurePolicy: Ignore
  rules:
  - apiGroups: [metallb.io]
    apiVersions: [v1beta1]
    operations: [DELETE]
    resources: [bfdprofiles]
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 5
