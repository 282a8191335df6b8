# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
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
        description: "Defines IP addresses for Services of type LoadBalancer, and which Services may use them."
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
                description: "Whether the controller automatically assigns IPs from this pool. If false, only Services that request the pool or one of its IPs use it."
                type: boolean
                default: true
              avoidBuggyIPs:
                description: "If true, IPv4 addresses that end in .0 or .255 are never assigned. Some old devices mistake them for network or broadcast addresses."
                type: boolean
                default: false
              serviceAllocation:
                description: "Restricts the pool to certain Services and sets its priority. If omitted, every Service may use the pool."
                type: object
                properties:
                  namespaceSelectors:
                    description: Label selectors for namespaces whose Services may use the pool. A namespace must match at least one selector.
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
                  namespaces:
                    description: "Names of namespaces whose Services may use the pool, in addition to those that match namespaceSelectors. If both fields are empty, all namespaces may use it."
                    type: array
                    items:
                      type: string
                  priority:
                    description: Pools with a lower value are tried first. Pools with priority 0 or no priority are tried last.
                    type: integer
                    format: int64
                  serviceSelectors:
                    description: "Label selectors for Services that may use the pool. A Service must match at least one selector. If empty, all Services match."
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
            required:
            - addresses
          status:
            description: "Assigned and available addresses, counted by the controller."
            type: object
            properties:
              assigned:
                description: Total number of IPv4 and IPv6 addresses assigned to Services.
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
                description: "Total number of free IPv4 and IPv6 addresses, capped at 9223372036854775807."
                type: integer
                format: int64
              availableIPv4:
                description: Number of free IPv4 addresses.
                type: integer
                format: int64
              availableIPv6:
                description: "Number of free IPv6 addresses, capped at 9223372036854775807."
                type: integer
                format: int64
        required:
        - spec
