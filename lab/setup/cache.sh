# shellcheck shell=bash
# Sourced by the scripts that use Go, Maven or conda. The cache directory has Go and Maven if the machine's own are
# missing or too old.
cache=${XDG_CACHE_HOME:-$HOME/.cache}/metallb-java
PATH=$cache/bin:$PATH

# Prints the path of micromamba, mamba or conda. Their usual directories are often not on root's or sudo's PATH.
find_conda() {
  local PATH=$PATH:/usr/local/bin:$HOME/.local/bin
  [ -z "${SUDO_USER:-}" ] || PATH=$PATH:$(getent passwd "$SUDO_USER" | cut -d : -f 6)/.local/bin
  type -P micromamba || type -P mamba || type -P conda
}

# Runs go build, and writes the list of downloaded modules to DIR/downloads.log instead of the terminal.
go_build() ( # go_build DIR ARGUMENT...
  set -o pipefail
  # The linker strips the debug information anyway. Omitting it, and collecting the compiler's garbage less often, saves
  # a third of the CPU time. Disabling optimizations would distort the benchmarks.
  GOGC=300 go build -gcflags=all=-dwarf=false "${@:2}" 2>&1 | awk -v file="$1/downloads.log" '/^go: downloading/ { print >>file; next } 1' >&2
)
