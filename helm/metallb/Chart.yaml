apiVersion: v2
name: metallb
description: A MetalLB-compatible load balancer for bare-metal Kubernetes clusters, with layer 2 (ARP, NDP) and BGP modes
type: application
version: 0.10.0
appVersion: 0.10.0
kubeVersion: ">=1.25.0-0"
keywords: [load-balancer, layer2, arp, ndp, bare-metal]
