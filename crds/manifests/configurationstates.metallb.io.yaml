# Generated from the Java classes in dev.metallbj.crd. Do not edit; `make crds` regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: configurationstates.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names:
    kind: ConfigurationState
    plural: configurationstates
    singular: configurationstate
    listKind: ConfigurationStateList
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Result
      type: string
      jsonPath: .status.result
    - name: ErrorSummary
      type: string
      jsonPath: .status.errorSummary
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    schema:
      openAPIV3Schema:
        description: Reports whether the controller or a speaker can use the current configuration. Each component writes its own ConfigurationState.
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
            description: The configuration status that the component reports.
            type: object
            properties:
              conditions:
                description: "The status of each part of the component, as conditions."
                type: array
                items:
                  type: object
                  properties:
                    lastTransitionTime:
                      description: When the status last changed.
                      type: string
                      format: date-time
                    message:
                      description: Human-readable details. May be empty.
                      type: string
                      maxLength: 32768
                    observedGeneration:
                      description: The metadata.generation that the condition was based on.
                      type: integer
                      format: int64
                      minimum: 0
                    reason:
                      description: "Machine-readable reason for the last transition, in CamelCase."
                      type: string
                      maxLength: 1024
                      minLength: 1
                      pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                    status:
                      description: Status of the condition.
                      type: string
                      enum:
                      - "False"
                      - "True"
                      - Unknown
                    type:
                      description: Type of the condition in CamelCase.
                      type: string
                      maxLength: 316
                      pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              errorSummary:
                description: "The configuration errors, each with the object, field, value and suggested fix. Empty if there are no errors."
                type: string
              result:
                description: Whether the configuration is valid for the component.
                type: string
                enum:
                - Invalid
                - Unknown
                - Valid
