# chart: names, labels and the Secret of gossip as in MetalLB's chart; manifests: as in its manifests.
layout: chart
# The image with both components. `make version` updates its tag.
image: localhost/metallb-java:0.2.0
