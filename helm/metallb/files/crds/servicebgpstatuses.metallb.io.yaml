# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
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
        description: Reports the routers to which one node announces a Service. Written by the speaker on that node.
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
            description: Where the Service is announced.
            type: object
            properties:
              node:
                description: The node that announces the Service.
                type: string
                x-kubernetes-validations:
                - message: node cannot be changed
                  rule: self == oldSelf
              peers:
                description: "Names of the BGPPeers that should receive the routes, whether or not their sessions are established."
                type: array
                items:
                  type: string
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
