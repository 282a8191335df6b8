# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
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
        description: "Defines timers for BFD, which detects a failed path between a node and a router sooner than BGP does. BGPPeers refer to a profile by name."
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
            description: The BFD settings.
            type: object
            properties:
              detectMultiplier:
                description: Number of consecutive missed packets after which the router considers the node down. Defaults to 3.
                type: integer
                format: int64
                maximum: 255
                minimum: 2
              echoInterval:
                description: Accepted for compatibility; has no effect.
                type: integer
                format: int64
                maximum: 60000
                minimum: 10
              echoMode:
                description: Accepted for compatibility; no echo packets are sent. Not allowed for a peer that receives routes from a pool with IPv6 addresses.
                type: boolean
              minimumTtl:
                description: "Minimum TTL accepted in a multi-hop session. Defaults to 1, which accepts any TTL."
                type: integer
                format: int64
                maximum: 254
                minimum: 1
              passiveMode:
                description: "If true, the node sends no BFD packets until it has received one from the router."
                type: boolean
              receiveInterval:
                description: "Minimum interval between packets received from the router, in milliseconds. Defaults to 300."
                type: integer
                format: int64
                maximum: 60000
                minimum: 10
              transmitInterval:
                description: "Minimum interval between packets sent by the node, in milliseconds. Defaults to 300."
                type: integer
                format: int64
                maximum: 60000
                minimum: 10
          status:
            description: Not used.
            type: object
