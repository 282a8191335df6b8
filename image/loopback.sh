#!/usr/bin/env bash
# Runs a controller and three speakers on loopback, against a small API responder. Needs no privileges.
#
# Usage: image/loopback.sh JDK DIST DIRECTORY
#   DIST       has the layout of target/dist
#   DIRECTORY  is replaced, and receives the logs and, from a JVM, COMPONENT.classes
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
jdk=$1 dist=$2 files=$3
keytool=("$jdk/bin/keytool" -keystore "$files/server.p12" -storepass training -alias server)

rm -rf "$files"
mkdir "$files"
"${keytool[@]}" -genkeypair -keyalg RSA -keysize 2048 -dname CN=training -ext san=ip:127.0.0.1,dns:localhost 2>/dev/null
"${keytool[@]}" -exportcert -rfc >"$files/ca.crt"
"$jdk/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp 'target/dist/image/lib/*' \
  dev.metallbj.image.training.LoopbackTraining "$dist" "$files" || { tail -n 20 "$files"/*.log >&2; exit 1; }
