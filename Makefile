# `make help` lists the targets. Each target installs only what it needs, and prints what it installs first.
SHELL := /bin/bash
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory
export REGISTRY PLAIN_HTTP TAG NATIVE
export PATH := $(shell . lab/setup/cache.sh && echo "$$PATH")

# Prerequisites run from left to right: for example, libpcap must exist before `dist` trains the AOT caches.
.NOTPARALLEL:

# Maven also runs on this JDK, because the formatter parses sources with Maven's own compiler.
JDK = $(shell lab/setup/jdk.sh)
# Without these options, Maven's own libraries print JVM warnings, and color codes even in batch mode.
QUIET_MAVEN := --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED -Djansi.noreset=true
MVN = JAVA_HOME='$(JDK)' MAVEN_OPTS='$(QUIET_MAVEN) $(MAVEN_OPTS)' mvn -B -ntp $(MAVEN_ARGS)
PACKAGE = $(MVN) -q package -DskipTests -Dmaven.test.skip=true
VERIFY = $(MVN) verify$(if $(SLOW), -Pslow)
PACKAGES := lab/setup/packages.sh
LAB_JAVA = '$(JDK)/bin/java' --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC \
	-cp 'lab/target/metallb-lab-$(shell lab/setup/version.sh).jar:lab/target/lab/lib/*'
QUICK_TESTS := $(CURDIR)/lab/quick-tests.txt
IS_ROOT := $(filter 0,$(shell id -u))
comma := ,
# With NATIVE=1, the lab runs the native binary instead of the JVM.
IS_NATIVE = $(filter 1,$(NATIVE))
IF_NATIVE = $(if $(IS_NATIVE),native-components)
TRAIN = $(if $(IS_NATIVE),,-Dtraining.skip=false)

.PHONY: help
help:
	@sed -nE 's/^##@ (.*)/\n\1/p; s/^([a-z0-9-]+):.*## /  \1\t/p' $(MAKEFILE_LIST) | expand -t 20

##@ Try
.PHONY: demo demo-bgp cluster

demo: linux-root demo-tools apiserver dist $(IF_NATIVE) ## Run the layer 2 demo in network namespaces. KEEP=1 leaves it running; NATIVE=1 uses the native binary.
	@$(PACKAGE) -Pdemo -Ddemo.args='$(if $(KEEP),--keep)'

demo-bgp: linux-root demo-tools routers apiserver dist $(IF_NATIVE) ## Run the BGP demo with a real router.
	@$(PACKAGE) -Pdemo -Ddemo.args=--bgp

cluster: linux-root cluster-parts $(if $(IS_NATIVE),native,image) ## Install the image and chart on a local three-node cluster, then drain, fail and upgrade nodes. KEEP=1 leaves it running.
	@$(LAB_JAVA) dev.metallbj.lab.cluster.product.ClusterDemo $(if $(KEEP),--keep)

##@ Test
.PHONY: check-format lint check test test-simulations test-remaining test-native test-all coverage e2e e2e-cluster e2e-k3s test-release test-kubernetes fuzz histories rollouts simulation soak bench bench-quick lint-workflows

# The profile makes `make lint` skip the files that are checked here.
check-format: toolchain ## Check the format of the Java sources. make fmt corrects it.
	@$(MVN) -q -Plint spotless:check

lint: toolchain ## Run Error Prone, NullAway and the format check. Can run at the same time as the tests.
	@$(MVN) -Plint test-compile

check: lint ## Run the linters and the unit tests. Needs only a JDK and Maven.
	@$(VERIFY)

test: test-tools apiserver helm $(IF_NATIVE) ## Run the unit tests and the integration tests in lab/quick-tests.txt. The network namespace tests need root.
	@$(VERIFY) -Pintegration $(TRAIN) -Dfailsafe.includesFile='$(QUICK_TESTS)' '-Dunit.groups=!long'

# The profile has its own output directory. C2 makes the simulator several times faster, and one JVM compiles it only once.
# At a low priority, that JVM can take minutes to exit.
test-simulations: toolchain ## Run the simulations tagged long, with the classes of make lint. Can run at the same time as the other tests.
	@$(MVN) -Plint test -Dunit.groups=long -Dtest.jit.level=4 -Dunit.forks=1 -Dsurefire.exitTimeout=1200

test-remaining: toolchain apiserver helm $(IF_NATIVE) ## Run the integration tests that make test omits. SLOW=1 adds those tagged slow.
	@$(PACKAGES) --optional network gossip monitoring browser routers proxy manual lint
	@$(VERIFY) -Pintegration $(TRAIN) -Dfailsafe.excludesFile='$(QUICK_TESTS)' -DskipUnitTests

test-native: export NATIVE = 1
test-native: cluster-parts routers image native ## Run the tests in lab/native-tests.txt against the native image. NATIVE=1 makes the other test targets use it.
	@$(PACKAGES) --optional browser monitoring proxy emulation
	@$(VERIFY) -Pintegration,e2e -DskipUnitTests -Dfailsafe.includesFile='$(CURDIR)/lab/native-tests.txt'

test-all: ## Run the linters and all tests except those tagged release or soak. Omits the cluster tests without root.
	@$(MAKE) SLOW=1 lint test test-simulations test-remaining $(if $(IS_ROOT),e2e test-native)
	@$(if $(IS_ROOT),,echo "Skipped make e2e and make test-native: the tests with real kubelets need root.")

coverage: toolchain ## Run the unit tests and write a coverage report to lab/target/site/jacoco-aggregate.
	@$(VERIFY) -Pcoverage

e2e: ## Test the image and chart with real kubelets: as root on a local cluster, otherwise on k3s in Docker. SLOW=1 adds the tests tagged slow.
	@$(MAKE) $(if $(IS_ROOT),e2e-cluster,e2e-k3s)

e2e-cluster: cluster-parts routers image $(if $(IS_NATIVE),native) previous
	@$(PACKAGES) emulation
	@$(VERIFY) -Pe2e -DskipUnitTests

e2e-k3s: docker helm sbom
	@image/build.sh --context
	@version=$$(lab/setup/version.sh) \
		&& docker build --tag "localhost/metallb-java:$$version" --file image/Containerfile target/image/context \
		&& docker save --output "target/image/metallb-java-$$version.tar" "localhost/metallb-java:$$version"
	@$(VERIFY) -Pe2e -DskipUnitTests -Dit.test=K3sE2eIT

test-release: cluster-parts routers release-images previous ## Test the arm64 image, publishing, and repeated upgrades.
	@$(VERIFY) -Prelease-tests -DskipUnitTests -Dtraining.skip=false

test-kubernetes: toolchain apiserver helm ## Run the tests that depend on the API server's version. KUBERNETES=1.30.14 selects it.
	@$(PACKAGES) --optional network
	@$(VERIFY) -Pintegration -DskipUnitTests -Dtraining.skip=false \
		-Dfailsafe.includesFile='$(CURDIR)/lab/apiserver/tests.txt'

fuzz: toolchain ## Run each seeded fuzz test with two million inputs.
	@$(MVN) -q -pl controller,speaker -am test -Dtest='*Fuzz*' -Dfuzz.inputs=2000000 -Dtest.jit.level=4

histories: toolchain ## Check IP allocation in 20,000 random histories with new seeds. HISTORIES=n sets the number; SEED=n sets the first seed.
	@$(MVN) -q -pl controller -am test -Dtest=AllocationHistoryTest,ReplayedHistoryTest -Dtest.jit.level=4 \
		-Dhistories=$(or $(HISTORIES),20000) -Dhistories.seed=$(or $(SEED),$$(date +%s))

rollouts: cluster-parts image $(if $(IS_NATIVE),native) ## Restart the speakers 30 times with a 100m CPU limit, and fail on a move or a lost request. ROLLOUTS=n sets the number.
	@$(VERIFY) -Pe2e -DskipUnitTests -Dcluster.rollouts=$(or $(ROLLOUTS),30) \
		'-Dit.test=ClusterE2eIT#threeNodesBecomeReady*+announcesTheFirstIp*+aRolloutWithResourceLimits*'

simulation: toolchain ## Simulate gossip in virtual time. ONLY=name,name selects tables; DOCS=1 updates the manual. ONLY=layer2 checks the layer 2 property, or random histories for MINUTES=n; SEED=n or PLAN='...' replays a history.
ifeq ($(ONLY),layer2)
	@$(MVN) -q package -DskipTests
	@'$(JDK)/bin/java' -XX:+UseSerialGC -cp 'lab/target/test-classes:lab/target/classes:lab/target/lab/lib/*' \
		'-Dsimulation.minutes=$(MINUTES)' '-Dsimulation.seed=$(SEED)' '-Dsimulation.plan=$(PLAN)' $(OPTIONS) dev.metallbj.lab.simulation.Layer2Simulation
else
	@$(MVN) -q -pl memberlist -am process-test-classes -Dsimulation.skip=false \
		'-Dsimulation.args=$(if $(DOCS),$(CURDIR)/docs/development/gossip.md,-) $(subst $(comma), ,$(ONLY))'
endif

soak: toolchain ## Run the tests in lab/soak/list.txt, which take hours. ONLY=name,name selects some.
	@$(PACKAGES) --optional gossip
	@MVN="$(MVN)" lab/soak/soak.sh $(subst $(comma), ,$(ONLY))

# As with kubeadm. Otherwise a watch on a resource that never changes gets no bookmarks, and is restarted as idle.
bench: export ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL = 5s
bench: network routers apiserver dist $(if $(QUICK),$(IF_NATIVE),native-components) ## Run the published benchmarks (an hour). ONLY=name,name selects any benchmarks; QUICK=1 takes fewer samples; DOCS=1 updates the manual.
	@$(PACKAGES) image bench
	@image/build.sh --components
	@$(PACKAGE) -Pbench -Dbench.dist='$(CURDIR)/target/$(if $(IS_NATIVE),native,image/installed)/components' \
		-Dbench.args='$(if $(QUICK),--quick) $(if $(ONLY),--only=$(ONLY)) $(if $(DOCS),--docs)'

bench-quick: ## Run a selection of the benchmarks with few samples (about 5 minutes).
	@$(MAKE) bench QUICK=1

lint-workflows: ## Check the GitHub Actions workflows.
	@"$$(lab/actionlint/build.sh)/actionlint" -shellcheck= -pyflakes=

##@ Build
.PHONY: dist image native native-components chart-repo sbom libraries advisories clean

dist: toolchain ## Build the controller and the speaker into target/dist.
	@echo "Building target/dist"
	@$(PACKAGE) $(TRAIN)

image: sbom trainer ## Build the image as an OCI archive in target/image. IMAGE=registry.example/you/metallb-java:TAG names it.
	@$(PACKAGES) image
	@image/build.sh

native: sbom trainer ## Build the native image as an OCI archive in target/native (12 minutes, 6 GB of memory). IMAGE= names it; GRAALVM_HOME selects the compiler.
	@$(PACKAGES) image
	@image/native/build.sh

native-components: sbom trainer
	@$(PACKAGES) image
	@image/native/build.sh --components

chart-repo: ## Package the chart into target/chart-repo. IMAGE=NAME:TAG sets its default image; PROCESSORS="amd64 arm64" lists that image's architectures.
	@lab/helm/repository.sh target/chart-repo '$(IMAGE)'

sbom: toolchain ## Write the SBOM of the Java libraries into target/sbom.
	@$(PACKAGE) org.cyclonedx:cyclonedx-maven-plugin:makeAggregateBom

libraries: sbom ## List the Java libraries in the image, with their versions.
	@sed -n 's|.*"purl" : "\(pkg:maven/[^?"]*\).*|\1|p' target/sbom/libraries.cdx.json | grep -v dev.metallbj | sort -u

advisories: sbom ## Write the image's known vulnerabilities to target/release/files/ADVISORIES.md. OSV_URL selects the server.
	@$(LAB_JAVA) dev.metallbj.lab.advisories.Advisories target/release/files/ADVISORIES.md target/sbom/libraries.cdx.json $(wildcard target/release/files/*.cdx.json)
	@release/sum.sh target/release/files/ADVISORIES.md

clean: ## Remove the build output. Downloaded tools stay in the cache directory.
	@rm -rf target */target

##@ Generate
.PHONY: fmt crds chart screenshots pictures

fmt: toolchain ## Format the Java sources.
	@$(MVN) -q spotless:apply

crds: toolchain ## Generate the CRDs and the configuration reference from the Java classes.
	@$(MVN) -q -pl crds -am process-test-classes -Dmanifests.skip=false
	@cp crds/manifests/*.yaml helm/metallb/files/crds/

chart: dist ## Generate the chart's README and CRDs, and the plain manifests in deploy/.
	@$(LAB_JAVA) dev.metallbj.lab.chart.ChartFiles

screenshots: network browser routers apiserver dist ## Take the screenshots of the status page in docs/pictures.
	@$(LAB_JAVA) dev.metallbj.lab.page.Screenshots

pictures: network apiserver dist ## Record a part of the demo and redraw the diagrams in docs/pictures.
	@$(LAB_JAVA) dev.metallbj.lab.demo.RecordedDemo

##@ Release
.PHONY: version release-image release-images release

version: ## Print the project's version. VERSION=1.2.3 sets it.
	@lab/setup/version.sh $(VERSION)

release-image: image ## Put the image for this machine's architecture into target/release/images, and that of make native if an official GraalVM compiled it.
	@release/image.sh

release-images: image
	@release/image.sh amd64
	@release/image.sh arm64

release: registry test-release ## Run test-release, then publish the images, chart and manifests to REGISTRY=registry.example/you.
	@release/publish.sh
	@release/address.sh '$(REGISTRY)'

# Prerequisites
.PHONY: toolchain linux-root demo-tools test-tools registry docker network browser routers apiserver trainer helm previous cluster-parts

toolchain:
	@$(PACKAGES) java

linux-root:
	@[ "$$(uname)" = Linux ] || { echo "The demo needs Linux, but this system is $$(uname). Run it in a Linux virtual machine." >&2; exit 2; }
	@[ -n '$(IS_ROOT)' ] || { echo "The demo needs root to create network namespaces. Run it as root, for example: sudo make $(strip $(MAKECMDGOALS) $(MAKEOVERRIDES))" >&2; exit 2; }

# Each of these is one command, so that it reports all missing software at once.
demo-tools:
	@$(PACKAGES) java apiserver network

test-tools:
	@$(PACKAGES) java apiserver helm --optional network browser routers lint

registry:
	@[ -n "$$REGISTRY" ] || { echo "REGISTRY is not set. Run, for example: make release REGISTRY=registry.example/you" >&2; exit 2; }

docker:
	@docker info >/dev/null 2>&1 || { echo "Docker is not available. Run make e2e as root, or start Docker and give your user access to it." >&2; exit 2; }

network browser routers:
	@$(PACKAGES) $@

apiserver:
	@lab/apiserver/build.sh >/dev/null

trainer:
	@$(PACKAGES) training

helm:
	@lab/helm/build.sh >/dev/null
	@lab/helm/build.sh --v4 >/dev/null

# The release that the upgrade and rollback test starts from.
previous: toolchain
	@$(PACKAGES) image
	@lab/previous/build.sh >/dev/null

cluster-parts: network helm
	@$(PACKAGES) cluster release
	@lab/apiserver/build.sh --nodes >/dev/null
	@lab/cluster/images/build.sh >/dev/null
