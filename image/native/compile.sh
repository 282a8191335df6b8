#!/usr/bin/env bash
# Compiles target/dist/image to target/native/compiled, which receives the binary, the toolchain's shared libraries and
# its license texts. This also runs in GraalVM's builder images, so it uses only Bash and coreutils.
#
# Usage: image/native/compile.sh GRAALVM_HOME
set -euo pipefail
shopt -s nullglob
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
graalvm=$1 output=target/native/compiled work=target/native/compiling
jars=("$PWD"/target/dist/image/lib/*.jar)

rm -rf "$output" "$work"
mkdir -p "$work/result/lib" "$work/result/legal"
"$graalvm/bin/native-image" @image/native/options -cp "$(IFS=: && echo "${jars[*]}")" -o "$work/metallb" \
  dev.metallbj.image.binary.Launcher

# The other files next to the binary are for AWT, which JNA refers to and never calls.
mv "$work/metallb" "$work/result"
for library in "$work"/lib/*.so; do mv "$library" "$work/result/lib"; done
for text in "$graalvm"/legal/java.base* "$graalvm"/*LICENSE*; do cp -RL "$text" "$work/result/legal"; done
cp "$graalvm/release" "$work/result"
mv "$work/result" "$output"
rm -r "$work"
