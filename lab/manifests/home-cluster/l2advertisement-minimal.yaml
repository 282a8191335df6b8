# Without a spec, IPs from every pool can be announced from any node, on any interface.
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata:
  name: primary
  namespace: metallb
