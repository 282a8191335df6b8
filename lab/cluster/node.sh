#!/usr/bin/env bash
# Starts a node of the local cluster: joins the node's cgroups, then runs init.sh in new namespaces. Killing this
# process immediately ends everything on the node, like a power failure.
#
# Environment, in addition to that of init.sh:
#   NODE_NETNS   the file of the node's network namespace
#   NODE_CGROUP  the name of the node's existing cgroup in each hierarchy
set -euo pipefail
if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
  # A v2 cgroup that enables controllers for its children cannot contain processes. So each boot gets a new cgroup as
  # the root of its cgroup namespace, and this process moves on to a child once the namespace exists.
  root=/sys/fs/cgroup/$NODE_CGROUP/boot-$(date +%s%N)
  mkdir -p "$root/init"
  echo $$ >"$root/cgroup.procs"
  # shellcheck disable=SC2016 # the inner shell expands them
  in_cgroup_namespace=(unshare --cgroup sh -c 'echo $$ >"$0/cgroup.procs" && exec "$@"' "$root/init")
else
  for group in /sys/fs/cgroup/*/"$NODE_CGROUP"; do
    echo $$ >"$group/cgroup.procs"
  done
  in_cgroup_namespace=(unshare --cgroup)
fi
# Use nsenter, because "ip netns exec" would hide /sys/fs/cgroup.
exec "${in_cgroup_namespace[@]}" nsenter --net="$NODE_NETNS" \
  unshare --mount --uts --ipc --pid --fork --kill-child=SIGKILL --mount-proc \
  tini-static -- "$(dirname "${BASH_SOURCE[0]}")/init.sh"
