# chart: names, labels and the Secret of gossip as in MetalLB's chart; manifests: as in its manifests.
layout: chart
# The image with both components. The tests set it.
image: ""
