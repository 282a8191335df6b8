apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata:
  name: primary
  namespace: metallb
spec:
  ipAddressPools:
    - primary
  nodeSelectors:
    - matchLabels:
        kubernetes.io/hostname: "*" # "*" matches every node that has this label
  interfaces:
    - eth0
