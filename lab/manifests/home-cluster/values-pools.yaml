# These values define both the pool and the advertisement.
ipAddressPools:
- name: primary
  addresses:
  - "192.0.2.10 - 192.0.2.60"
l2Advertisements:
- name: primary
  ipAddressPools:
  - primary
