# Limits the controller and the speaker to 100m CPU each, and also runs the speaker on control plane nodes.
speaker:
  resources:
    requests: {cpu: 100m, memory: 100Mi}
    limits: {cpu: 100m, memory: 100Mi}
  tolerations:
  - key: node-role.kubernetes.io/master
    effect: NoSchedule
controller:
  resources:
    requests: {cpu: 100m, memory: 100Mi}
    limits: {cpu: 100m, memory: 100Mi}
