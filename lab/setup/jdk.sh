#!/usr/bin/env bash
# Prints the home of a JDK 25 or later: $JAVA_HOME, the one on the PATH, or the first one in the usual directories
# or in the cache directory.
set -u

is_jdk25() { # is_jdk25 HOME
  local version
  [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 1
  version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release")
  [ "${version:-0}" -ge 25 ]
}

if [ -n "${JAVA_HOME:-}" ] && is_jdk25 "$JAVA_HOME"; then
  echo "$JAVA_HOME"
  exit
fi
if on_path=$(command -v javac); then
  home=$(dirname "$(dirname "$(readlink -f "$on_path")")")
  if is_jdk25 "$home"; then
    echo "$home"
    exit
  fi
fi
for home in /usr/lib/jvm/* /opt/java/* /opt/jdk* "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* \
  "${XDG_CACHE_HOME:-$HOME/.cache}/metallb-java/javac/conda/lib/jvm"; do
  if is_jdk25 "$home"; then
    echo "$home"
    exit
  fi
done
echo "no JDK 25 found: run make toolchain to install one, or set JAVA_HOME (checked \$JAVA_HOME, javac on PATH and /usr/lib/jvm)" >&2
exit 2
