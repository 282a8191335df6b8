# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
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
        description: "Defines names for BGP communities, for use in BGPAdvertisements."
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
            description: The community names to define.
            type: object
            properties:
              communities:
                description: The named communities. Each name must be unique in the namespace.
                type: array
                items:
                  type: object
                  properties:
                    name:
                      description: The name by which BGPAdvertisements refer to the community.
                      type: string
                    value:
                      description: "A standard community of two 16-bit numbers, such as 64512:100, or a large community of three 32-bit numbers, such as large:64512:1:2."
                      type: string
          status:
            description: Not used.
            type: object
