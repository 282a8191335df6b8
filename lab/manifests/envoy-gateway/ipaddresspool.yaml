# A single floating IP, assigned only to a Service that requests it.
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  name: envoy-gateway-pool
  namespace: metallb-system
spec:
  addresses:
    - 203.0.113.10/32
  autoAssign: false
