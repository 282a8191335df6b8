# A builder image for the Dockerfile's native target. The context is the directory that lab/setup/graalvm/install.sh prints.
FROM debian:trixie-slim
RUN apt-get update && apt-get install -y --no-install-recommends gcc libc6-dev zlib1g-dev
COPY . /opt/graalvm
ENV JAVA_HOME=/opt/graalvm
