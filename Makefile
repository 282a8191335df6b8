# The front door. `make help` lists what there is.
SHELL := /bin/bash
.DEFAULT_GOAL := help
export REGISTRY PLAIN_HTTP TAG
.PHONY: version release release-image release-images previous test-kubernetes help trainer libraries helm cluster cluster-parts e2e demo demo-bgp screenshots browser routers pictures test dist image crds chart chart-repo fmt clean setup apiserver bench bench-quick fuzz simulation soak

# Maven itself also runs on this JDK, so that the formatter knows the language.
JDK = $(shell lab/setup/jdk.sh)
MVN = JAVA_HOME='$(JDK)' mvn -B -ntp $(MAVEN_ARGS)
DIST := target/dist
# What only builds the programs leaves out the analysis; a fresh checkout is tested with it.
QUICKLY := -Dmaven.test.skip=true -Danalysis=-Xdiags:compact
comma := ,
LAB_JAVA = '$(JDK)/bin/java' --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -cp 'lab/target/metallb-lab-$(shell lab/setup/version.sh).jar:lab/target/lab/lib/*'

help: ## list the targets
	@grep -hE '^[a-z0-9-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 17

demo: dist apiserver ## show the product at work on a real wire (KEEP=1 leaves it running)
	@$(LAB_JAVA) dev.metallbj.lab.demo.Demo $(if $(KEEP),--keep)

demo-bgp: dist apiserver routers ## show BGP with a real router, half a minute
	@$(LAB_JAVA) dev.metallbj.lab.demo.Demo --bgp

screenshots: dist apiserver ## take the pictures of the status page in docs/pictures, half a minute
	@lab/setup/packages.sh browser routers
	@$(LAB_JAVA) dev.metallbj.lab.page.Screenshots

pictures: dist apiserver ## redraw docs/pictures from a part of the demo, half a minute
	@$(LAB_JAVA) dev.metallbj.lab.demo.RecordedDemo

cluster: image cluster-parts ## install image and chart on a real cluster on this machine, with drains, a power cut and an upgrade (KEEP=1 leaves it running)
	@$(LAB_JAVA) dev.metallbj.lab.cluster.product.Tour $(if $(KEEP),--keep)

e2e: image cluster-parts routers release-images previous ## the same as tests; takes some minutes
	@$(MVN) verify -pl lab -am -De2e.skip=false -Dtest='*E2eTest' -Dsurefire.failIfNoSpecifiedTests=false

test: setup browser routers apiserver helm ## build everything and run all tests
	@$(MVN) verify -Dtraining.skip=false

test-kubernetes: setup apiserver helm ## run the tests that depend on the API server's version (KUBERNETES=1.30.14 chooses it)
	@$(MVN) verify -pl lab -am -Dtraining.skip=false -Danalysis=-Xdiags:compact -Dsurefire.includesFile='$(CURDIR)/lab/apiserver/tests.txt'

dist: setup trainer ## build both programs into target/dist/{controller,speaker}
	@echo "building $(DIST) (a minute or more the first time)"
	@$(MVN) -q package $(QUICKLY) -Dtraining.skip=false
	@echo "built $(DIST)/controller and $(DIST)/speaker"

image: bill ## build the image as an OCI archive, target/image/metallb-java-VERSION.tar (IMAGE=registry.example/you/metallb-java:TAG names it)
	@lab/setup/packages.sh image
	@image/build.sh

version: ## print the project's version, or set it (VERSION=1.2.3)
	@lab/setup/version.sh $(VERSION)

release-image: image ## the image for this machine's processor, as `make release` takes it, in target/release/images
	@release/image.sh

release-images: image
	@release/image.sh amd64
	@release/image.sh arm64

release: release-images ## publish image, chart and manifests (REGISTRY=registry.example/you; what else it takes stands in release/publish.sh)
	@lab/setup/packages.sh release
	@release/publish.sh
	@release/address.sh '$(REGISTRY)'

libraries: bill ## list the libraries in the image with their versions, to check for known vulnerabilities (works offline once built)
	@sed -n 's|.*"purl" : "\(pkg:maven/[^?"]*\).*|\1|p' target/sbom/libraries.cdx.json | grep -v dev.metallbj | sort -u

.PHONY: bill
bill: setup
	@$(MVN) -q package $(QUICKLY) org.cyclonedx:cyclonedx-maven-plugin:makeAggregateBom

.PHONY: advisories
advisories: bill ## write the known advisories about what is in the image into target/release/files/ADVISORIES.md (OSV_URL names the server)
	@$(LAB_JAVA) dev.metallbj.lab.advisories.Advisories target/release/files/ADVISORIES.md target/sbom/libraries.cdx.json $(wildcard target/release/files/*.cdx.json)
	@release/sum.sh target/release/files/ADVISORIES.md

crds: setup ## generate crds/manifests and the tables of docs/reference/configuration.md from the Java classes
	@$(MVN) -q -pl crds test-compile exec:exec@manifests
	@cp crds/manifests/*.yaml helm/metallb/files/crds/

chart: dist ## regenerate the chart's README and CRDs, and deploy/ (plain manifests)
	@$(LAB_JAVA) dev.metallbj.lab.chart.ChartFiles

bench: dist apiserver routers ## measure the figures of docs/reference/performance.md (QUICK=1, ONLY=name,name; DOCS=1 publishes them); about three hours
	@lab/setup/packages.sh image
	@image/build.sh --programs
	@$(LAB_JAVA) -Dmetallb.dist='$(CURDIR)/target/image/installed/programs' dev.metallbj.lab.bench.Bench $(if $(QUICK),--quick) $(if $(ONLY),--only=$(ONLY)) $(if $(DOCS),--docs)

bench-quick: ## measure a selection of the figures with few samples, 5 minutes
	@$(MAKE) --no-print-directory bench QUICK=1

fuzz: setup ## run the seeded fuzz tests with two million inputs each
	@$(MVN) -q -pl memberlist,crds,runtime,controller,speaker test -Dtest='*Fuzz*' -Dsurefire.failIfNoSpecifiedTests=false -Dfuzz.inputs=2000000

simulation: setup ## simulate gossip in virtual time for the tables of docs/development/gossip.md (ONLY=name,name; DOCS=1 publishes them)
	@$(MVN) -q -pl memberlist process-test-classes -Dsimulation.skip=false \
		'-Dsimulation.args=$(if $(DOCS),$(CURDIR)/docs/development/gossip.md,-) $(subst $(comma), ,$(ONLY))'

chart-repo: ## package the chart and an index into target/chart-repo (IMAGE=registry.example/you/metallb-java:TAG becomes its default, for PROCESSORS="amd64 arm64" only)
	@lab/helm/repository.sh target/chart-repo '$(IMAGE)'

soak: setup ## run the tests that take hours, one after the other: list and results in lab/soak (ONLY=name,name)
	@MVN="$(MVN)" lab/soak/soak.sh $(subst $(comma), ,$(ONLY))

.PHONY: lint-workflows
lint-workflows: ## check the workflows for GitHub Actions
	@"$$(lab/actionlint/build.sh)/actionlint" -shellcheck= -pyflakes=

fmt: setup ## format the sources
	@$(MVN) -q spotless:apply

clean: ## remove what was built (not the cached API server)
	@rm -rf target */target

setup:
	@lab/setup/jdk.sh >/dev/null
	@command -v mvn >/dev/null || { echo "Maven 3.8.7 or later is needed: no mvn on PATH" >&2; exit 2; }
	@lab/setup/packages.sh

# Without it the tests of the status page are skipped, and say so.
browser:
	@lab/setup/packages.sh browser || true

# The same for the tests of BGP.
routers:
	@lab/setup/packages.sh routers || true

apiserver:
	@lab/apiserver/build.sh >/dev/null

# Where a training run can be made, the API server for it is there before the programs are built: without class caches they start at half the speed.
trainer:
	@if [ "$$(id -u)" -eq 0 ] && command -v go >/dev/null; then lab/apiserver/build.sh >/dev/null; fi

helm:
	@lab/helm/build.sh >/dev/null
	@lab/helm/build.sh --v4 >/dev/null

# The release that `helm rollback` goes back to.
previous: setup
	@lab/setup/packages.sh image
	@lab/previous/build.sh >/dev/null

cluster-parts:
	@lab/setup/packages.sh cluster release
	@lab/apiserver/build.sh --nodes >/dev/null
	@lab/helm/build.sh >/dev/null
	@lab/cluster/images/build.sh >/dev/null
