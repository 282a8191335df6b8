# Builds the image from the sources. It needs only Docker or Podman, and no privileges:
#
#   docker build -t registry.example/you/metallb-java:TAG .
#
# image/build.sh assembles the contents, as it does for `make image`. See docs/development/image.md.

# The base of the image. It needs Debian 13's glibc, libstdc++ and zlib, a POSIX shell, and either libpcap or apt.
ARG BASE=debian:trixie-slim
# The base of the build stages: Debian 13 with apt.
ARG BUILD_BASE=${BASE}
# Replaces BUILDPLATFORM in Docker's legacy builder, where it selects the host's architecture. Podman 4.3 would reject
# this value. It does not expand arguments in --platform, so do not inline this one.
ARG DEFAULT_PLATFORM=linux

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
    && JAVA_HOME=$(lab/setup/jdk.sh) mvn -B -ntp -q -s /tmp/settings.xml package -pl controller,speaker -am \
      -Dmaven.test.skip=true -Danalysis=-Xdiags:compact

# The Java runtime and the AOT caches must be made on the image's architecture.
FROM ${BUILD_BASE} AS contents
RUN mkdir -p /usr/share/man/man1 \
    && apt-get update && apt-get install -y --no-install-recommends openjdk-25-jdk-headless libpcap0.8t64 unzip
WORKDIR /src
COPY . .
COPY --from=jars /src/target/dist target/dist
RUN TRAINING=alone image/build.sh --context

# This stage repeats image/Containerfile, which explains it.
FROM ${BASE}
RUN set -e; set -- /usr/lib/*/libpcap.so.0.8; if [ ! -e "$1" ]; then \
      apt-get update \
      && apt-get install -y --no-install-recommends libpcap0.8 \
      && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/apt /var/log/dpkg.log /var/cache/ldconfig/aux-cache; \
    fi
COPY --from=contents /src/target/image/context/java /opt/metallb/java
COPY --from=contents /src/target/image/context/libraries /opt/metallb/lib
COPY --from=contents /src/target/image/context/components /
COPY --from=contents /src/target/image/context/aot /opt/metallb/aot
