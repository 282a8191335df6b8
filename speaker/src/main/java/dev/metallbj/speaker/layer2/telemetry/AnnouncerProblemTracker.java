package dev.metallbj.speaker.layer2.telemetry;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.runtime.report.NodeReport.Severity;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.text.AddressAdvice;
import dev.metallbj.text.ProblemFormats;
import dev.metallbj.text.SpeakerFact;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tracks the announcer's ongoing problems, each with a suggested fix. Owned by the announcer's loop thread. */
final class AnnouncerProblemTracker {
    private static final String CONFLICT = "AddressConflict";
    private static final String GATEWAY = "GatewayAddress";
    private static final String DUPLICATE = "DuplicateAnswer";
    private static final String BLOCKED = "FramesBlocked";
    private static final String NO_GOSSIP_ADDRESS = "GossipAddressGone";

    private static final String UNREACHABLE = "InterfaceUnreachable";

    static final String UNREACHABLE_FIX = "Check the cable, the switch port and the VLAN of that interface";

    static final String CONFLICT_FIX = "To end the conflict, " + AddressAdvice.usedBy("that host");

    /** Turning off stand-ins also turns off the check, so it comes last. */
    private static final String BLOCKED_FIX =
            "First run kubectl metallb test on a client, for a Service that the node announces. If that fails, allow"
                    + " the pools' IPs on every node's port (allowed address pairs on OpenStack). Once it passes, also"
                    + " allow forged source addresses (port security, ARP inspection), or set the chart value"
                    + " speaker.standIn=0 (--stand-in=0s), which turns off stand-ins and this check on all interfaces";

    private record Key(String kind, String subject) {}

    private final Map<Key, Problem> present = new LinkedHashMap<>();
    private Set<IpAddress> gatewaysInPools = Set.of();
    private boolean changed;

    /** Applies a notice that starts or ends a problem. */
    void apply(Notice notice) {
        switch (notice) {
            case Notice.AddressConflict conflict -> beginConflict(conflict.claim(), conflict.refused());
            case Notice.ConflictEnded over -> {
                end(CONFLICT, over.ip().toString());
                if (!gatewaysInPools.contains(over.ip())) {
                    end(GATEWAY, over.ip().toString());
                }
            }
            case Notice.GatewaysInPools(Set<IpAddress> ips) -> {
                gatewaysInPools.forEach(ip -> end(GATEWAY, ip.toString()));
                gatewaysInPools = ips;
                ips.forEach(ip -> beginGateway(ip, "this IP is in a pool, and is a gateway of the node"));
            }
            case Notice.DuplicateAnswer duplicate ->
                begin(
                        Severity.ERROR,
                        DUPLICATE,
                        duplicate.claim().ip().toString(),
                        "the kernel of node " + duplicate.other() + " also replies for this IP",
                        duplicateFix(duplicate.claim().ip()));
            case Notice.DuplicateEnded over -> end(DUPLICATE, over.ip().toString());
            case Notice.SpoofCheckResult(String interfaceName, boolean isOpen)
            when isOpen -> end(BLOCKED, interfaceName);
            case Notice.SpoofCheckResult(String interfaceName, boolean _) ->
                begin(
                        Severity.WARNING,
                        BLOCKED,
                        interfaceName,
                        "the switch drops frames sent on behalf of another node, so a node's IPs move"
                                + " while its speaker restarts. The port's filter can also block the Service IPs",
                        BLOCKED_FIX);
            case Notice.PathChanged path when path.silentHosts().isEmpty() -> end(UNREACHABLE, path.interfaceName());
            case Notice.PathChanged path ->
                begin(Severity.ERROR, UNREACHABLE, path.interfaceName(), describe(path), UNREACHABLE_FIX);
            default -> {}
        }
    }

    /** Replaces the subjects of a fact. */
    void setFact(SpeakerFact fact, Set<String> subjects) {
        changed |= present.keySet().removeIf(key -> key.kind.equals(fact.kind()) && !subjects.contains(key.subject));
        Severity severity = fact.isHint() ? Severity.HINT : Severity.WARNING;
        subjects.forEach(subject -> begin(severity, fact.kind(), subject, fact.text(), fact.remedy()));
    }

    private void beginConflict(Claim claim, boolean isRefused) {
        String text = ProblemFormats.formatConflict(
                new ProblemFormats.ConflictingHost(claim.mac().toString(), claim.interfaceName()));
        if (claim.isFromRouter() && isRefused) {
            beginGateway(claim.ip(), text + ", and is an IPv6 router");
            return;
        }
        begin(
                Severity.ERROR,
                CONFLICT,
                claim.ip().toString(),
                text + (isRefused ? ", so it is not announced" : ""),
                CONFLICT_FIX);
    }

    /** Returns the fix for an IP for which another node's kernel replies. kube-proxy causes that only in IPv4. */
    static String duplicateFix(IpAddress ip) {
        return (ip.isV4()
                        ? "If that node has the IP only on kube-ipvs0, set ipvs.strictARP: true in kube-proxy's"
                                + " configuration. Otherwise, "
                        : "To end the conflict, ")
                + AddressAdvice.usedBy("that node");
    }

    private void beginGateway(IpAddress ip, String text) {
        begin(Severity.WARNING, GATEWAY, ip.toString(), text, Gateways.FIX);
    }

    static String describe(Notice.PathChanged path) {
        return "interface " + path.interfaceName() + " has carrier, but no other host ("
                + String.join(", ", path.silentHosts())
                + ") replies on it, so other nodes take over its IPs if they can";
    }

    /** Records that the node has lost its gossip address. */
    void gossipAddressGone(IpAddress address, boolean isReplaced) {
        begin(
                Severity.ERROR,
                NO_GOSSIP_ADDRESS,
                address.toString(),
                "the node no longer has this address, which its speaker uses for gossip (--ml-bindaddr)",
                gossipAddressRemedy(isReplaced));
    }

    /** A new speaker would get the same address unless the node has another one. */
    static String gossipAddressRemedy(boolean isReplaced) {
        return isReplaced
                ? "If the speaker does not restart automatically, check that the Node's InternalIP is current, and delete"
                        + " the speaker Pod"
                : "Check the link and the DHCP lease of the interface. Gossip resumes when the address is back";
    }

    void gossipAddressReturning(IpAddress address) {
        begin(
                Severity.WARNING,
                NO_GOSSIP_ADDRESS,
                address.toString(),
                "the address is back, and gossip is reconnecting",
                "Wait a few seconds");
    }

    void gossipAddressBack(IpAddress address) {
        end(NO_GOSSIP_ADDRESS, address.toString());
    }

    private void begin(Severity severity, String kind, String subject, String text, String remedy) {
        Problem problem = new Problem(severity, kind, subject, text, remedy);
        changed |= !problem.equals(present.put(new Key(kind, subject), problem));
    }

    private void end(String kind, String subject) {
        changed |= present.remove(new Key(kind, subject)) != null;
    }

    /** Returns whether the problems have changed since the last {@link #take}. */
    boolean haveChanged() {
        return changed;
    }

    List<Problem> take() {
        changed = false;
        return List.copyOf(present.values());
    }
}
