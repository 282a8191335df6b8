# Apply with -n metallb. The range has 255 addresses. Spaces around the dash are allowed.
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  name: primary
spec:
  addresses:
    - "192.0.2.0 - 192.0.2.254"
