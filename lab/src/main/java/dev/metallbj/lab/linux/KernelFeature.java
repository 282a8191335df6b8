package dev.metallbj.lab.linux;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks a kernel module or device by using it in throwaway namespaces. This also finds a module that is built in, or
 * that the kernel loads on demand. Needs root. Thread-safe.
 *
 * @param name what to call the feature in a message
 * @param probe a shell command that fails without the feature
 * @param fix how to provide the feature
 */
public record KernelFeature(String name, String probe, String fix) {
    public static final KernelFeature VETH = module("veth", "ip link add one type veth peer name two");
    public static final KernelFeature BRIDGE = module("bridge", "ip link add one type bridge");
    public static final KernelFeature MACVLAN =
            module("macvlan", VETH.probe + " && ip link add link one three type macvlan");
    public static final KernelFeature VXLAN = module("vxlan", "ip link add one type vxlan id 1 dstport 4789");
    public static final KernelFeature OVERLAYFS = module(
            "overlay", "mount -t tmpfs a /tmp && cd /tmp && mkdir a b && mount -t overlay -o lowerdir=a:b c /tmp/a");
    public static final KernelFeature NF_TABLES = module("nf_tables", "nft add table inet a");
    public static final KernelFeature NFT_NUMGEN = nftModule("nft_numgen", "numgen random mod 2 0");
    public static final KernelFeature NFT_CT = nftModule("nft_ct", "ct state new");
    public static final KernelFeature NFT_FIB = nftModule("nft_fib_inet", "fib daddr type local");
    public static final KernelFeature NFT_REJECT = nftModule("nft_reject_inet", "reject");
    public static final KernelFeature NFT_NAT = nftModule("nft_nat", "dnat ip to 192.0.2.1");
    public static final KernelFeature NFT_MASQ = nftModule("nft_masq", "masquerade");
    public static final KernelFeature NFT_BRIDGE = new KernelFeature(
            "the bridge family of nftables",
            "nft 'table bridge a { chain b { type filter hook forward priority 0; }; }'",
            "use a kernel with CONFIG_NF_TABLES_BRIDGE");
    public static final KernelFeature IPV6 = new KernelFeature(
            "IPv6", "ip addr add 2001:db8::1/64 dev lo", "boot without ipv6.disable=1 and ipv6.disable_ipv6=1");
    public static final KernelFeature TUN = new KernelFeature(
            "the device /dev/net/tun",
            "ip tuntap add one mode tap",
            "run modprobe tun on the host, and start a container with --privileged");
    public static final KernelFeature KERNEL_LOG =
            new KernelFeature("the device /dev/kmsg", "true </dev/kmsg", "start the container with --privileged");

    private static final Map<KernelFeature, Optional<String>> RESULTS = new ConcurrentHashMap<>();

    /** Describes a kernel module. */
    public static KernelFeature module(String name, String probe) {
        return new KernelFeature(
                "the kernel module " + name,
                probe,
                "run modprobe " + name + " on the host, or use a kernel that has it");
    }

    private static KernelFeature nftModule(String name, String rule) {
        return module(name, "nft 'table inet a { chain b { " + rule + "; }; }'");
    }

    /** Returns a message about the first feature that is missing, with a suggested fix, or empty if none is. */
    public static Optional<String> findMissing(KernelFeature... features) {
        for (KernelFeature feature : features) {
            Optional<String> missing = RESULTS.computeIfAbsent(feature, KernelFeature::runProbe);
            if (missing.isPresent()) {
                return missing;
            }
        }
        return Optional.empty();
    }

    /**
     * Checks features that only a part of the lab uses.
     *
     * @throws IllegalStateException with the message of {@link #findMissing}
     */
    public static void require(KernelFeature... features) {
        findMissing(features).ifPresent(reason -> {
            throw new IllegalStateException(reason);
        });
    }

    private Optional<String> runProbe() {
        try {
            Commands.run("unshare", "--net", "--mount", "sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; " + probe);
            return Optional.empty();
        } catch (CommandException e) {
            return Optional.of(name + " is missing; " + fix + " (" + e.getMessage() + ")");
        }
    }
}
