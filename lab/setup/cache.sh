# shellcheck shell=bash
# Sourced by the scripts that use Go or Maven. The cache directory has them if the machine's own are missing or too old.
cache=${XDG_CACHE_HOME:-$HOME/.cache}/metallb-java
PATH=$cache/bin:$PATH
