apiVersion: v2
name: metallb
description: Load balancer for clusters without a cloud's, by ARP and neighbour discovery (MetalLB's layer 2 mode)
type: application
version: 0.2.0
appVersion: 0.2.0
kubeVersion: ">=1.25.0-0"
keywords: [load-balancer, layer2, arp, ndp, bare-metal]
