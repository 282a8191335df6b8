# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` writes it anew.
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
