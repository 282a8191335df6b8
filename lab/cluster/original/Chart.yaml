apiVersion: v2
name: metallb
version: 0.15.2
appVersion: v0.15.2
description: The objects of MetalLB's chart and manifests, running this project's components. For migration tests.
