# Development addresses are assigned automatically, and production addresses only on request.
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  name: production-pool
  namespace: metallb-system
spec:
  addresses:
    - 192.0.2.200-192.0.2.210
  autoAssign: false
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  name: development-pool
  namespace: metallb-system
spec:
  addresses:
    - 192.0.2.211-192.0.2.220
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata:
  name: two-pools
  namespace: metallb-system
spec:
  ipAddressPools:
    - production-pool
    - development-pool
