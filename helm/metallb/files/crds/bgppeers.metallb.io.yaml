# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bgppeers.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names:
    kind: BGPPeer
    plural: bgppeers
    singular: bgppeer
    listKind: BGPPeerList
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
        description: Defines a router to which the nodes announce IPs with BGP.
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
            description: The router and the settings of its BGP sessions.
            type: object
            properties:
              bfdProfile:
                description: "Name of a BFDProfile. If omitted, the session does not use BFD."
                type: string
              connectTime:
                description: "Maximum interval between connection attempts, in whole seconds from 1s to 65535s. Defaults to 30s."
                type: string
                x-kubernetes-validations:
                - message: "connectTime must be whole seconds, 1s to 65535s"
                  rule: duration(self).getSeconds() >= 1 && duration(self).getSeconds() <= 65535 && duration(self).getMilliseconds() % 1000 == 0
              disableMP:
                description: "If true, the node offers only the IP families that the session carries."
                type: boolean
                default: false
              dualStackAddressFamily:
                description: "If true, the session carries both IPv4 and IPv6 routes. Otherwise it carries only routes in the IP family of peerAddress."
                type: boolean
                default: false
              dynamicASN:
                description: "Accepts the AS number that the router reports: internal requires the same number as the nodes, and external requires a different one."
                type: string
                enum:
                - internal
                - external
              ebgpMultiHop:
                description: Set to true if the router is in another AS and more than one hop away. Also selects multi-hop BFD.
                type: boolean
              enableGracefulRestart:
                description: Asks the router to keep the routes while a speaker restarts. Cannot be changed once it is set.
                type: boolean
                x-kubernetes-validations:
                - message: enableGracefulRestart cannot be changed; delete the BGPPeer and create it again
                  rule: self == oldSelf
              holdTime:
                description: "How long the session stays up without a message from the router: 3s to 65535s, or 0s for no timeout. Defaults to three times keepaliveTime, or to 90s if that is not set."
                type: string
              interface:
                description: The node's interface for an unnumbered session. The speaker discovers the router from its router advertisements.
                type: string
              keepaliveTime:
                description: Interval between keepalive messages. Must not exceed holdTime. Defaults to a third of holdTime.
                type: string
              localASN:
                description: "The AS number to present to this router instead of myASN, in the session and in the AS path."
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 1
              myASN:
                description: The AS number of the nodes. Must not be 0.
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 0
              nodeSelectors:
                description: "Label selectors for the nodes that connect to this router. A node must match at least one selector. If empty, all nodes match."
                type: array
                items:
                  type: object
                  properties:
                    matchExpressions:
                      description: "Label requirements. All must be met, in addition to matchLabels."
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            description: The label key.
                            type: string
                          operator:
                            description: "In: the label has one of the values. NotIn: the label has none of the values, or does not exist. Exists and DoesNotExist: the label exists or does not exist, regardless of its value."
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                          values:
                            description: The label values. In and NotIn require at least one value; Exists and DoesNotExist allow none.
                            type: array
                            items:
                              type: string
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      description: "Labels and their required values. All must match. The value * matches any value, provided that the label exists."
                      type: object
                      additionalProperties:
                        type: string
                  x-kubernetes-map-type: atomic
              password:
                description: "The TCP MD5 password, at most 80 bytes. It is visible to any user who can read this object, so prefer passwordSecret."
                type: string
              passwordSecret:
                description: A Secret of type kubernetes.io/basic-auth whose key password holds the TCP MD5 password. Cannot be combined with the password field.
                type: object
                properties:
                  name:
                    description: The Secret's name.
                    type: string
                  namespace:
                    description: Ignored. The Secret must be in the same namespace as the BGPPeer.
                    type: string
              peerASN:
                description: The AS number of the router. Set either this or dynamicASN.
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 0
              peerAddress:
                description: The router's IPv4 or IPv6 address. Set either this or interface.
                type: string
              peerPort:
                description: The router's TCP port.
                type: integer
                format: int64
                maximum: 16384
                minimum: 0
              routerID:
                description: "The BGP identifier of the nodes, as an IPv4 address. If omitted, each node uses one of its own addresses."
                type: string
              sourceAddress:
                description: The address to connect from. It must exist on every selected node.
                type: string
              vrf:
                description: "The node's VRF device that the session and BFD use. If omitted or set to default, they use the default VRF."
                type: string
            required:
            - myASN
          status:
            description: Not used.
            type: object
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
        description: Defines a router to which the nodes announce IPs with BGP.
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
            description: The router and the settings of its BGP sessions.
            type: object
            properties:
              bfdProfile:
                description: "Name of a BFDProfile. If omitted, the session does not use BFD."
                type: string
              connectTime:
                description: "Maximum interval between connection attempts, in whole seconds from 1s to 65535s. Defaults to 30s."
                type: string
                x-kubernetes-validations:
                - message: "connectTime must be whole seconds, 1s to 65535s"
                  rule: duration(self).getSeconds() >= 1 && duration(self).getSeconds() <= 65535 && duration(self).getMilliseconds() % 1000 == 0
              disableMP:
                description: "If true, the node offers only the IP families that the session carries."
                type: boolean
                default: false
              dualStackAddressFamily:
                description: "If true, the session carries both IPv4 and IPv6 routes. Otherwise it carries only routes in the IP family of peerAddress."
                type: boolean
                default: false
              dynamicASN:
                description: "Accepts the AS number that the router reports: internal requires the same number as the nodes, and external requires a different one."
                type: string
                enum:
                - internal
                - external
              ebgpMultiHop:
                description: Set to true if the router is in another AS and more than one hop away. Also selects multi-hop BFD.
                type: boolean
              enableGracefulRestart:
                description: Asks the router to keep the routes while a speaker restarts. Cannot be changed once it is set.
                type: boolean
                x-kubernetes-validations:
                - message: enableGracefulRestart cannot be changed; delete the BGPPeer and create it again
                  rule: self == oldSelf
              holdTime:
                description: "How long the session stays up without a message from the router: 3s to 65535s, or 0s for no timeout. Defaults to three times keepaliveTime, or to 90s if that is not set."
                type: string
              interface:
                description: The node's interface for an unnumbered session. The speaker discovers the router from its router advertisements.
                type: string
              keepaliveTime:
                description: Interval between keepalive messages. Must not exceed holdTime. Defaults to a third of holdTime.
                type: string
              localASN:
                description: "The AS number to present to this router instead of myASN, in the session and in the AS path."
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 1
              myASN:
                description: The AS number of the nodes. Must not be 0.
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 0
              nodeSelectors:
                description: "Label selectors for the nodes that connect to this router. A node must match at least one selector. If empty, all nodes match."
                type: array
                items:
                  type: object
                  properties:
                    matchExpressions:
                      description: "Label requirements. All must be met, in addition to matchLabels."
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            description: The label key.
                            type: string
                          operator:
                            description: "In: the label has one of the values. NotIn: the label has none of the values, or does not exist. Exists and DoesNotExist: the label exists or does not exist, regardless of its value."
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                          values:
                            description: The label values. In and NotIn require at least one value; Exists and DoesNotExist allow none.
                            type: array
                            items:
                              type: string
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      description: "Labels and their required values. All must match. The value * matches any value, provided that the label exists."
                      type: object
                      additionalProperties:
                        type: string
                  x-kubernetes-map-type: atomic
              password:
                description: "The TCP MD5 password, at most 80 bytes. It is visible to any user who can read this object, so prefer passwordSecret."
                type: string
              passwordSecret:
                description: A Secret of type kubernetes.io/basic-auth whose key password holds the TCP MD5 password. Cannot be combined with the password field.
                type: object
                properties:
                  name:
                    description: The Secret's name.
                    type: string
                  namespace:
                    description: Ignored. The Secret must be in the same namespace as the BGPPeer.
                    type: string
              peerASN:
                description: The AS number of the router. Set either this or dynamicASN.
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 0
              peerAddress:
                description: The router's IPv4 or IPv6 address. Set either this or interface.
                type: string
              peerPort:
                description: The router's TCP port.
                type: integer
                format: int64
                default: 179
                maximum: 16384
                minimum: 1
              routerID:
                description: "The BGP identifier of the nodes, as an IPv4 address. If omitted, each node uses one of its own addresses."
                type: string
              sourceAddress:
                description: The address to connect from. It must exist on every selected node.
                type: string
              vrf:
                description: "The node's VRF device that the session and BFD use. If omitted or set to default, they use the default VRF."
                type: string
            required:
            - myASN
          status:
            description: Not used.
            type: object
