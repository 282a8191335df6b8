# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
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
