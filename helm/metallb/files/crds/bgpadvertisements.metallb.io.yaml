# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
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
