# Peers with an FRR router that uses lab/routers/frr.conf at 198.51.100.111 (client 10 in the lab's address plan).
apiVersion: metallb.io/v1beta1
kind: BFDProfile
metadata: {name: patient}
spec: {receiveInterval: 1000, transmitInterval: 1000}
---
apiVersion: v1
kind: Secret
metadata: {name: router}
type: kubernetes.io/basic-auth
stringData: {password: s3cret}
---
apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata: {name: router}
spec: {myASN: 64512, peerASN: 64513, peerAddress: 198.51.100.111, passwordSecret: {name: router}, bfdProfile: patient, connectTime: 1s}
---
apiVersion: metallb.io/v1beta1
kind: BGPAdvertisement
metadata: {name: all}
