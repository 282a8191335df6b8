# Builds the image from the sources. It needs only Docker or Podman, and no privileges:
#
#   docker build -t registry.example/you/metallb-java:TAG .
#   docker build --target native -t registry.example/you/metallb-java-native:TAG .
#
# The scripts in image/ assemble the contents, as they do for make. See docs/development/image.md and
# docs/development/native-image.md.

# The base of the image. It needs Debian 13's glibc, libstdc++ and zlib, a POSIX shell, and either libpcap or apt.
ARG BASE=debian:trixie-slim
# The base of the build stages: Debian 13 with apt.
ARG BUILD_BASE=${BASE}
# Replaces BUILDPLATFORM in Docker's legacy builder, where it selects the host's architecture. Podman 4.3 would reject
# this value. It does not expand arguments in --platform, so do not inline this one.
ARG DEFAULT_PLATFORM=linux
# Empty in the legacy builder, which also runs the stages that its target does not need. BuildKit provides its variables
# here only if they are not declared, and Podman only if they are.
ARG BUILDARCH
ARG SKIPS_STAGES=${BUILDPLATFORM}${BUILDARCH}
# An image with GraalVM or Mandrel for JDK 25 in JAVA_HOME. If this is empty, the native stages do nothing.
ARG NATIVE_BUILDER=${SKIPS_STAGES:+quay.io/quarkus/ubi-quarkus-mandrel-builder-image:jdk-25}
ARG NATIVE_STAGE=${NATIVE_BUILDER:+native-files}
ARG NATIVE_RESULT=${NATIVE_STAGE:-scratch}

# The jars do not depend on the CPU architecture, so this stage need not be emulated.
FROM --platform=${BUILDPLATFORM:-$DEFAULT_PLATFORM} ${BUILD_BASE} AS jars
# The JDK package fails to install without this directory, which a slim base can lack.
RUN mkdir -p /usr/share/man/man1 \
    && apt-get update && apt-get install -y --no-install-recommends openjdk-25-jdk-headless libpcap0.8t64 unzip
RUN apt-get update && apt-get install -y --no-install-recommends maven
WORKDIR /src
COPY . .
# The URL of a repository that replaces Maven Central.
ARG MAVEN_MIRROR
RUN image/maven-settings.sh >/tmp/settings.xml \
    && JAVA_HOME=$(lab/setup/jdk.sh) mvn -B -ntp -q -s /tmp/settings.xml -pl image -am \
      package org.cyclonedx:cyclonedx-maven-plugin:makeAggregateBom -Dmaven.test.skip=true

# The Java runtime, the AOT caches and the native binary must be made on the image's architecture.
FROM ${BUILD_BASE} AS tools
RUN mkdir -p /usr/share/man/man1 \
    && apt-get update && apt-get install -y --no-install-recommends openjdk-25-jdk-headless libpcap0.8t64 unzip
WORKDIR /src
COPY . .
COPY --from=jars /src/target target

# This stage, native-files and the last stage repeat image/Containerfile, which explains them.
FROM ${BASE} AS base
RUN set -e; set -- /usr/lib/*/libpcap.so.0.8; if [ ! -e "$1" ]; then \
      apt-get update \
      && apt-get install -y --no-install-recommends libpcap0.8 \
      && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/apt /var/log/dpkg.log /var/cache/ldconfig/aux-cache; \
    fi
LABEL org.opencontainers.image.title="metallb-java" \
      org.opencontainers.image.description="A load balancer for bare-metal Kubernetes clusters" \
      org.opencontainers.image.version="0.10.0" \
      org.opencontainers.image.licenses="Apache-2.0"

FROM ${NATIVE_BUILDER:-tools} AS native-binary
USER 0
WORKDIR /src
COPY image/native image/native
COPY --from=jars /src/target/dist/image/lib target/dist/image/lib
ARG NATIVE_BUILDER
RUN mkdir -p target/native && if [ -n "$NATIVE_BUILDER" ]; then image/native/compile.sh "$JAVA_HOME"; fi

FROM tools AS native-contents
COPY --from=native-binary /src/target/native target/native
RUN if [ -d target/native/compiled ]; then image/native/build.sh --context; else mkdir target/native/context \
      && echo 'Skipping the native image. To build it with the legacy builder, set the build argument NATIVE_BUILDER.'; fi

FROM base AS native-files
COPY --from=native-contents /src/target/native/context /

# Without a binary this stage is empty, so that it fails as a target. Podman 4.3 finds the stages that it needs
# from the default after ":-".
FROM ${NATIVE_RESULT:-native-files} AS native

FROM tools AS contents
RUN image/build.sh --context

FROM base
COPY --from=contents /src/target/image/context/java /opt/metallb/java
COPY --from=contents /src/target/image/context/libraries /opt/metallb/lib
COPY --from=contents /src/target/image/context/components /
COPY --from=contents /src/target/image/context/aot /opt/metallb/aot
