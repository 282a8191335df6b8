#!/usr/bin/env bash
# Boots a node under its PID 1: mounts file systems, imports images, and runs containerd, kubelet and kube-proxy. It
# exits when one of these daemons exits.
#
# Environment:
#   NODE_NAME, NODE_IP      the node's name and address; without an address, a cloud controller must write the Node's
#   NODE_FOLDER             the directory for data and logs; the lab adds the kubeconfigs once the API server is up
#   NODE_IMAGES             space-separated image archives
#   REGISTRY                the host and port of an optional registry without TLS
#   POD_RANGE, POD_GATEWAY  this node's Pod range and gateway
#   POD_RANGES              the range that covers the Pods of all nodes
#   POD_DESTINATIONS        the destination of the Pods' default route
#   KUBELET_TIMERS          lines of the kubelet's configuration that shorten its intervals; may be empty
#   KUBERNETES_PROGRAMS     the directory with kubelet and kube-proxy
set -euo pipefail
cd "$NODE_FOLDER"

mount_cgroup_v1() {
  mount -t tmpfs -o mode=755 cgroups /sys/fs/cgroup
  local controllers name
  while IFS=: read -r _ controllers _; do
    case "$controllers" in
      "") continue ;; # cgroup v2
      name=*) name=${controllers#name=} controllers=none,$controllers ;;
      *) name=$controllers ;;
    esac
    mkdir "/sys/fs/cgroup/$name"
    mount -t cgroup -o "$controllers" cgroup "/sys/fs/cgroup/$name"
  done </proc/self/cgroup
}

mount_cgroup_v2() {
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  sed -E 's/[^ ]+/+&/g' /sys/fs/cgroup/cgroup.controllers >/sys/fs/cgroup/cgroup.subtree_control
}

# The node sees the host's files, but writes only to its own directory and to private tmpfs mounts.
mount_filesystems() {
  local mount_cgroups=mount_cgroup_v1
  [ ! -e /sys/fs/cgroup/cgroup.controllers ] || mount_cgroups=mount_cgroup_v2
  mount --make-rprivate /
  mount -t sysfs sysfs /sys
  "$mount_cgroups"
  mount -t tmpfs -o mode=755 run /run
  mkdir -p containerd kubelet cni log/pods
  mount --bind log /var/log
  mount --make-rshared /
}

# The kubelet deletes a Pod's logs with the Pod. Hard links keep them, for the lab to search when the run ends.
keep_pod_logs() {
  mkdir -p ../pod-logs
  while sleep 1; do
    cp --recursive --link --no-clobber log/pods/. ../pod-logs 2>/dev/null || true
  done
}

# A real reboot destroys the Pods' network namespaces. Here, old connections keep them alive for a while, and they would
# continue to reply for their addresses.
remove_pod_interfaces() {
  local interface
  for interface in /sys/class/net/veth* /sys/class/net/cni0; do
    [ ! -e "$interface" ] || ip link delete "$(basename "$interface")"
  done
}

# The kubelet sets these host-wide sysctls, so bind-mount copies over them.
protect_host_sysctls() {
  local key
  for key in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
    cat "/proc/sys/$key" >"sysctl-${key//\//-}"
    mount --bind "sysctl-${key//\//-}" "/proc/sys/$key"
  done
}

# If kube-proxy replaces a Service's rules while the kernel evaluates them for a packet, the packet finds no endpoint
# and its connection is lost, which would fail a test of the speakers. The kernel evaluates a later NAT chain only for
# packets that are still untranslated, so this chain gives them a second lookup, in the new rules.
retry_service_lookups() {
  local family
  for family in ip ip6; do
    nft --file - <<END
add table $family kube-proxy
add chain $family kube-proxy services
add chain $family kube-proxy lab-retry { type nat hook prerouting priority dstnat + 1; }
flush chain $family kube-proxy lab-retry
add rule $family kube-proxy lab-retry jump services
END
  done
}

write_configuration() {
  cat >containerd.toml <<END
version = 2
root = "$NODE_FOLDER/containerd"
state = "/run/containerd"
[grpc]
  address = "/run/containerd/containerd.sock"
[plugins."io.containerd.internal.v1.opt"]
  path = "$NODE_FOLDER/containerd/opt"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "localhost/metallb-java-lab/pause:1"
  registry.config_path = "$NODE_FOLDER/registries"
  # Lowering an OOM score needs CAP_SYS_RESOURCE.
  restrict_oom_score_adj = true
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "/usr/lib/cni"
    conf_dir = "$NODE_FOLDER/cni"
  [plugins."io.containerd.grpc.v1.cri".containerd]
    snapshotter = "overlayfs"
    default_runtime_name = "runc"
    [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
      runtime_type = "io.containerd.runc.v2"
      [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
        SystemdCgroup = false
END
  mkdir -p "registries/$REGISTRY"
  printf '[host."http://%s"]\ncapabilities = ["pull", "resolve"]\n' "$REGISTRY" >"registries/$REGISTRY/hosts.toml"
  cat >cni/10-pods.conflist <<END
{
  "cniVersion": "0.4.0",
  "name": "pods",
  "plugins": [
    {
      "type": "bridge",
      "bridge": "cni0",
      "isGateway": true,
      "hairpinMode": true,
      "ipam": {
        "type": "host-local",
        "dataDir": "/run/pod-addresses",
        "ranges": [[{"subnet": "$POD_RANGE", "gateway": "$POD_GATEWAY"}]],
        "routes": [{"dst": "$POD_DESTINATIONS"}]
      }
    }
  ]
}
END
  # Nothing listens at the DNS address, so lookups fail fast. Image garbage collection is off, because the images cannot
  # be pulled again.
  cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
cgroupDriver: cgroupfs
failCgroupV1: false
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
clusterDNS: ["$POD_GATEWAY"]
clusterDomain: cluster.local
resolvConf: ""
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: "0%", nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%", imagefs.inodesFree: "0%"}
failSwapOn: false
makeIPTablesUtilChains: false
$KUBELET_TIMERS
oomScoreAdj: 0
volumePluginDir: $NODE_FOLDER/kubelet/volumeplugins
END
  cat >kube-proxy.yaml <<END
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: {kubeconfig: $NODE_FOLDER/kube-proxy.kubeconfig}
hostnameOverride: $NODE_NAME
mode: nftables
clusterCIDR: "$POD_RANGES"
detectLocalMode: ClusterCIDR
conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
oomScoreAdj: 0
END
}

import_images() {
  local archive
  for archive in $NODE_IMAGES; do
    ctr --namespace k8s.io images import "$archive" >>images.log 2>&1
  done
  touch images-imported
}

await_file() { until [ -s "$1" ]; do sleep 0.05; done; }

hostname "$NODE_NAME"
mount_filesystems
remove_pod_interfaces
protect_host_sysctls
retry_service_lookups
write_configuration
containerd --config containerd.toml >>containerd.log 2>&1 &
programs=($!)
# Wait for containerd, because the kubelet exits without a runtime and nothing restarts it here.
until ctr version >/dev/null 2>&1; do
  kill -0 "${programs[0]}" 2>/dev/null || { echo "containerd has exited; its log is in $NODE_FOLDER"; exit 1; }
  sleep 0.05
done
import_images || { echo "images could not be imported:"; tail -n 5 images.log; } &
keep_pod_logs &
await_file kubelet.kubeconfig
address_flag=--cloud-provider=external
[ -z "$NODE_IP" ] || address_flag=--node-ip=$NODE_IP
# The kubelet starts again after SIGKILL, which a test sends to restart it.
while
  "$KUBERNETES_PROGRAMS/kubelet" --config=kubelet.yaml --kubeconfig=kubelet.kubeconfig --hostname-override="$NODE_NAME" "$address_flag" \
    --root-dir="$NODE_FOLDER/kubelet" --cert-dir="$NODE_FOLDER/pki" >>kubelet.log 2>&1
  [ $? = 137 ]
do :; done &
programs+=($!)
await_file kube-proxy.kubeconfig
"$KUBERNETES_PROGRAMS/kube-proxy" --config=kube-proxy.yaml >>kube-proxy.log 2>&1 &
programs+=($!)
wait -n "${programs[@]}" || true
echo "one of the node's daemons has exited; their logs are in $NODE_FOLDER"
