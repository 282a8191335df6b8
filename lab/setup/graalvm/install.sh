#!/usr/bin/env bash
# Prints the home of a GraalVM for JDK 25: GRAALVM_HOME, the build's JDK if it has native-image, or else a substitute.
# The substitute is that JDK with GraalVM's compiler from Maven Central. It is assembled once, in the cache directory,
# and needs Linux on amd64, Maven, gcc and zlib's development files. See docs/development/native-image.md.
#
# Usage: lab/setup/graalvm/install.sh
set -euo pipefail
shopt -s inherit_errexit
# support.c and jvm.c implement internal interfaces of this version.
version=25.0.4
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=lab/setup/cache.sh
. "$here/../cache.sh"

if [ -n "${GRAALVM_HOME:-}" ]; then
  [ -x "$GRAALVM_HOME/bin/native-image" ] \
    || { echo "GRAALVM_HOME=$GRAALVM_HOME has no bin/native-image: set it to a GraalVM for JDK 25" >&2; exit 2; }
  echo "$GRAALVM_HOME"
  exit
fi
jdk=$("$here/../jdk.sh")
[ ! -x "$jdk/bin/native-image" ] || { echo "$jdk"; exit; }
if [ "$(uname -sm)" != 'Linux x86_64' ] || ! grep -q '^JAVA_VERSION="25[."]' "$jdk/release"; then
  echo "GraalVM is not installed, and its substitute needs JDK 25 on Linux on amd64: set GRAALVM_HOME" >&2
  exit 2
fi

key=$(cat "$here"/* "$jdk/release" | sha256sum)
home=$cache/graalvm-$version-${key:0:12}
svm=$home/lib/svm

copy_jdk() {
  # Debian's JDK has links to other packages, some of them dangling.
  (cd "$jdk" && find -L . -type f ! -path './jmods/*' ! -name src.zip -exec cp -L --parents -t "$home" {} +)
  echo 'SUBSTITUTE="true"' >>"$home/release" # keeps its binaries out of a release
}

download_compiler() {
  cat >"$svm/pom.xml" <<POM
<project><modelVersion>4.0.0</modelVersion><groupId>local</groupId><artifactId>graalvm</artifactId><version>0</version>
<dependencies><dependency><groupId>org.graalvm.nativeimage</groupId><artifactId>svm</artifactId><version>$version</version>
</dependency></dependencies></project>
POM
  # shellcheck disable=SC2086 # MAVEN_ARGS is a list
  JAVA_HOME=$jdk mvn -B -ntp -q ${MAVEN_ARGS:-} -f "$svm/pom.xml" -DoutputDirectory=builder -Dmdep.stripVersion \
    org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies >"$svm/maven.log" 2>&1 \
    || { cat "$svm/maven.log"; exit 1; }
  mv "$svm/builder/compiler.jar" "$svm"
  echo "$version" >"$svm/version"
}

# The builder loads this library to get the terminal's width and its own peak memory.
build_reporter_library() {
  local prefix=Java_com_oracle_svm_hosted_ProgressReporterCHelper
  mkdir "$svm/builder/lib"
  gcc -shared -fPIC -o "$svm/builder/lib/libreporterchelper.so" -x c - <<C
#include <sys/resource.h>
int ${prefix}_getTerminalWindowColumns0(void) { return 120; }
long ${prefix}_getPeakRSS0(void) { struct rusage used; getrusage(RUSAGE_SELF, &used); return used.ru_maxrss * 1024; }
C
}

# The structures in the headers mirror the builder's Java interfaces.
build_helper_library() {
  local cpu fields include=$svm/clibraries/include
  mkdir -p "$include"
  for cpu in amd64.AMD64 aarch64.AArch64 riscv64.RISCV64; do
    fields=$("$jdk/bin/javap" -cp "$svm/builder/svm.jar" "com.oracle.svm.core.${cpu}LibCHelper\$CPUFeatures" \
      | sed -n 's/.* boolean \(f.*\)();/char \1;/p')
    echo "typedef struct { $fields } CPUFeatures;" >"$include/${cpu%.*}cpufeatures.h"
  done
  cat >"$include/svm_locale.h" <<C
enum { SVM_LOCALE_INITIALIZATION_SUCCEEDED, SVM_LOCALE_INITIALIZATION_OUT_OF_MEMORY };
typedef struct { $(printf 'char *%s; ' {display,format}_{language,script,country,variant})} svm_locale_props_t;
C
  gcc -O2 -Wall -Werror -fPIC -I"$include" -I"$jdk/include" -I"$jdk/include/linux" -c "$here/support.c" -o "$svm/support.o"
  ar rcs "$svm/clibraries/liblibchelper.a" "$svm/support.o"
}

# GraalVM links the JDK's static libraries, which no ordinary JDK has. Each NAME.a is therefore a linker script that
# names the shared library. Those libraries need a libjvm.so, of which they call only a few functions.
provide_jdk_libraries() {
  local name file
  mkdir "$svm/runtime"
  for name in java net nio zip extnet management_ext; do cp "$jdk/lib/lib$name.so" "$svm/runtime"; done
  nm -D --undefined-only "$svm"/runtime/*.so | sed -n 's/.* U \(\(JVM\|jio\)_[A-Za-z0-9_]*\).*/\1/p' | sort -u \
    | grep -v 'jio_s\?f\?n\?printf' | while read -r name; do
      printf '__attribute__((weak)) void %s(void) { fputs("%s is not available\\n", stderr); abort(); }\n' "$name" "$name"
    done >"$svm/unavailable.c"
  echo 'SUNWprivate_1.1 { global: *; };' >"$svm/jvm.map"
  gcc -O2 -Wall -Werror -shared -fPIC -include stdio.h -include stdlib.h -D_GNU_SOURCE= -Wl,-soname,libjvm.so \
    -Wl,--version-script="$svm/jvm.map" "$here/jvm.c" "$svm/unavailable.c" -o "$svm/runtime/libjvm.so"
  for file in "$svm"/runtime/*.so; do echo "INPUT(../runtime/${file##*/})" >"$svm/clibraries/$(basename "$file" .so).a"; done
}

# GraalVM's launcher gives the builder access to the JDK's internal packages.
list_exports() {
  local module prefix=org.graalvm.nativeimage
  local readers=$prefix.builder,$prefix.pointsto,$prefix.base,$prefix.objectfile,$prefix.configure,jdk.graal.compiler
  for module in java.base java.management jdk.management jdk.jfr jdk.internal.vm.ci; do
    "$jdk/bin/java" --describe-module "$module" \
      | sed -n "s#^\(contains\|qualified exports\|qualified opens\) \([^ ]*\).*#--add-exports=$module/\2=$readers#p"
  done | sort -u >"$svm/exports"
}

# The launcher is copied last, so that an interrupted installation is repeated.
if [ ! -x "$home/bin/native-image" ]; then
  {
    "$here/../packages.sh" native
    echo "Assembling a substitute for GraalVM $version in $home"
    rm -rf "$home"
    mkdir -p "$svm"
    copy_jdk
    download_compiler
    build_reporter_library
    build_helper_library
    provide_jdk_libraries
    list_exports
    cp "$here/native-image" "$home/bin"
  } >&2
fi
echo "$home"
