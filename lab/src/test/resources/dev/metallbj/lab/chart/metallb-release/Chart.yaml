# A chart with the names, kinds, labels and selectors of MetalLB's, and likewise without a keep policy on the CRDs.
# The test adds the CRDs of the simulated version to files/crds.
apiVersion: v2
name: metallb
version: 0.14.5
appVersion: v0.14.5
