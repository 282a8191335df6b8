# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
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
        description: "Announces the IPs of pools with BGP, and selects the nodes, routers and Services to which that applies."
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
            description: "Selects what to announce, from which nodes and to which routers. If omitted, every node announces every pool to every router."
            type: object
            properties:
              aggregationLength:
                description: Prefix length of IPv4 routes. Must be at least the prefix length of the largest block in each pool entry.
                type: integer
                format: int64
                default: 32
                maximum: 32
                minimum: 1
              aggregationLengthV6:
                description: Prefix length of IPv6 routes. Must be at least the prefix length of the largest block in each pool entry.
                type: integer
                format: int64
                default: 128
                maximum: 128
                minimum: 0
              asPathPrepend:
                description: "The number of additional copies of the session's local ASN in the AS path. Routers prefer shorter paths. Applies only to eBGP peers, because an iBGP peer would drop the route as a loop."
                type: integer
                format: int64
                maximum: 10
                minimum: 1
              communities:
                description: "Communities to attach to the routes. Each is a value such as 64512:100 or large:64512:1:2, a name defined in a Community, or one of no-export, no-advertise, no-peer, blackhole and graceful-shutdown."
                type: array
                items:
                  type: string
              ipAddressPoolSelectors:
                description: Label selectors for the IPAddressPools to announce. A pool must match at least one selector.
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
              ipAddressPools:
                description: "Names of the IPAddressPools to announce, in addition to those that match ipAddressPoolSelectors. If both fields are empty, all pools are announced."
                type: array
                items:
                  type: string
              localPref:
                description: "The BGP local preference, sent only to iBGP peers. Routers prefer higher values. If omitted or 0, 100 is sent."
                type: integer
                format: int64
                maximum: 4294967295
                minimum: 0
              nodeSelectors:
                description: "Label selectors for the nodes that announce. A node must match at least one selector. If empty, all nodes match."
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
              peers:
                description: "Names of the BGPPeers to announce to. If empty, all peers are used."
                type: array
                items:
                  type: string
              serviceSelectors:
                description: "Label selectors for the Services to announce. A Service must match at least one selector. If empty, all Services match. Cannot be combined with aggregation."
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
            x-kubernetes-validations:
            - message: serviceSelectors need aggregationLength 32 and aggregationLengthV6 128
              rule: '!has(self.serviceSelectors) || size(self.serviceSelectors) == 0 || (self.aggregationLength == 32 && self.aggregationLengthV6 == 128)'
          status:
            description: Not used.
            type: object
