# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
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
        description: Reports the state of the BGP session between one node and one router. Written by the speaker on that node.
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
            description: Not used. May be omitted.
            type: object
          status:
            description: The state of the session.
            type: object
            properties:
              bfdStatus:
                description: "The BFD state: Up, Down, or N/A if the peer has no BFDProfile."
                type: string
              bgpStatus:
                description: "The BGP state: Idle, Connect, Active, OpenSent, OpenConfirm or Established."
                type: string
              node:
                description: The node's name.
                type: string
              peer:
                description: "The router: an IPv4 address, an expanded IPv6 address with hyphens instead of colons, or the interface of an unnumbered session."
                type: string
              vrf:
                description: The VRF name. Empty means the default VRF.
                type: string
