# Selects the names, labels and gossip Secret of MetalLB's "chart" or of its "manifests".
layout: chart
# The image with both components, in the lab's registry. `make version` updates its tag.
image: 198.51.100.1:5000/original/metallb-java:0.10.0
