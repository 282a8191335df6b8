# Values from a cluster that switched from BGP to layer 2. The spec key and the empty BGP lists are still accepted.
spec:
  bgpPeers: []
  bgpAdvertisements: []
  l2Advertisements:
  - name: primary
    ipAddressPools: [primary]
