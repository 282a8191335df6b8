package dev.metallbj.speaker.datapath.analysis;

import dev.metallbj.config.IpFamily;
import java.util.Set;

/**
 * The effective parameters of an interface. The numbers are the maximum of its own value and that of {@code all}.
 *
 * @param arpIgnore 0 replies for every local address, 1 only for those of the receiving interface, 2 additionally
 *     requires a sender in the same subnet, 3 replies for all except those with host scope, and 8 for none
 * @param rpFilter 0 disables the reverse path check, 1 is strict mode and 2 is loose mode
 * @param forwarded the IP families whose packets the kernel forwards if they arrive on the interface
 */
public record KernelSettings(int arpIgnore, int rpFilter, Set<IpFamily> forwarded) {
    /** Values that cause no finding, used when the real ones are unknown. */
    public static final KernelSettings HARMLESS = new KernelSettings(8, 0, Set.of(IpFamily.values()));

    private static final int INTERFACE_ONLY = 1;
    private static final int INTERFACE_AND_SUBNET = 2;
    private static final int EXCEPT_HOST_SCOPE = 3;
    private static final int IGNORE_ALL = 8;
    private static final int STRICT = 1;

    public KernelSettings {
        forwarded = Set.copyOf(forwarded);
    }

    /** Returns the key of an interface's IPv4 parameter. sysctl needs a slash for each dot in the interface's name. */
    static String key(String interfaceName, String parameter) {
        return "net.ipv4.conf." + interfaceName.replace('.', '/') + "." + parameter;
    }

    boolean forwards(IpFamily family) {
        return forwarded.contains(family);
    }

    boolean isStrict() {
        return rpFilter == STRICT;
    }

    /**
     * Returns whether the kernel replies to ARP requests for a local address.
     *
     * @param onThisInterface whether the receiving interface has the address
     * @param onLoopback whether {@code lo} has the address, in which case it is assumed to have host scope
     */
    boolean replies(boolean onThisInterface, boolean onLoopback) {
        return switch (arpIgnore) {
            case INTERFACE_ONLY, INTERFACE_AND_SUBNET -> onThisInterface;
            case EXCEPT_HOST_SCOPE -> !onLoopback;
            case IGNORE_ALL -> false;
            default -> true;
        };
    }
}
