#!/usr/bin/env bash
# Prints the Maven settings for the Dockerfile. Unlike apt, Maven ignores the standard proxy variables.
#
# Environment:
#   https_proxy, http_proxy, no_proxy  as Docker and Podman pass them to a build, in lower or upper case
#   MAVEN_MIRROR                       the URL of a repository that replaces Maven Central
#
# A URL may contain USER:PASSWORD@, percent-encoded.
set -euo pipefail

element() { # element NAME VALUE
  printf '<%s>%s</%s>\n' "$1" "$(sed 's/&/\&amp;/g; s/</\&lt;/g; s/>/\&gt;/g' <<<"$2")" "$1"
}

reject() { # reject VARIABLE URL EXPECTED
  echo "$1=$(sed -E 's#^([a-z0-9]+://)?.*@#\1***@#' <<<"$2") is invalid: use $3" >&2
  exit 2
}

# Sets scheme, userinfo, host, port and path. All but the host can be empty.
parse_url() { # parse_url URL
  [[ $1 =~ ^(([a-z0-9]+)://)?(([^/]*)@)?(\[[0-9a-fA-F:.]+\]|[[:alnum:]._-]+)(:([0-9]+))?(/.*)?$ ]] || return 1
  scheme=${BASH_REMATCH[2]} userinfo=${BASH_REMATCH[4]} host=${BASH_REMATCH[5]} port=${BASH_REMATCH[7]}
  path=${BASH_REMATCH[8]}
}

percent_decode() { printf '%b' "$(sed -E 's/\\/\\\\/g; s/%([0-9a-fA-F]{2})/\\x\1/g' <<<"$1")"; }

print_credentials() {
  [ -n "$userinfo" ] || return 0
  element username "$(percent_decode "${userinfo%%:*}")"
  [[ $userinfo != *:* ]] || element password "$(percent_decode "${userinfo#*:}")"
}

# In no_proxy, a name also matches its subdomains. Maven needs a pattern for those.
non_proxy_hosts() {
  local names name patterns=''
  IFS=', ' read -ra names <<<"${no_proxy:-${NO_PROXY:-}}"
  for name in "${names[@]}"; do
    name=${name#\*.}
    name=${name#.}
    # Maven turns each entry into a regular expression, and matches only host names.
    [[ ! $name =~ ^([[:alnum:]._*-]+)(:[0-9]+)?$ ]] || patterns+="|${BASH_REMATCH[1]}|*.${BASH_REMATCH[1]}"
  done
  echo "${patterns#|}"
}

print_proxy() { # print_proxy PROTOCOL
  local variable=$1_proxy
  [ -n "${!variable:-}" ] || variable=${variable^^}
  [ -n "${!variable:-}" ] || return 0
  if ! parse_url "${!variable}" || [ "${scheme:-http}" != http ]; then
    reject "$variable" "${!variable}" 'http://[USER:PASSWORD@]HOST:PORT, because Maven supports only HTTP proxies'
  fi
  echo '<proxy>'
  element id "$1"
  element protocol "$1"
  element host "$host"
  element port "${port:-80}"
  print_credentials
  element nonProxyHosts "$(non_proxy_hosts)"
  echo '</proxy>'
}

print_mirror() {
  if ! parse_url "$MAVEN_MIRROR" || [[ $scheme != http && $scheme != https ]]; then
    reject MAVEN_MIRROR "$MAVEN_MIRROR" 'http[s]://[USER:PASSWORD@]HOST[:PORT]/PATH'
  fi
  echo '<mirrors><mirror><id>mirror</id><mirrorOf>*</mirrorOf>'
  element url "$scheme://$host${port:+:$port}$path"
  echo '</mirror></mirrors>'
  echo '<servers><server><id>mirror</id>'
  print_credentials
  echo '</server></servers>'
}

echo '<settings><proxies>'
print_proxy https
print_proxy http
echo '</proxies>'
[ -z "${MAVEN_MIRROR:-}" ] || print_mirror
echo '</settings>'
