package dev.metallbj.text;

import java.util.stream.Stream;

/**
 * Something that only a speaker can observe, and that the controller's checks interpret. It is not logged. Each of its
 * subjects is stored as a warning or a hint in the speaker's ConfigurationState.
 */
public enum SpeakerFact {
    /** The subjects are the NotReady nodes that have a live speaker. */
    NOT_READY_MEMBER(
            "NotReadyMember", "this node is NotReady, but its speaker still runs", "Repair or cordon the node"),
    /** The subjects are the interfaces on which the speaker has never heard another host. */
    INTERFACE_SILENT(
            "InterfaceSilent",
            "no other host has replied on this interface since the speaker started",
            "Check the cable, the switch port and the VLAN of that interface"),
    /** The subjects are the interfaces that leave an IPv4 address to another working interface in its subnet. */
    SPARE_PORT(
            "SparePort",
            "this interface does not announce the IPs in another interface's subnet, because rp_filter would drop their packets",
            "To announce them there anyway, name the interface in an L2Advertisement, together with the other interfaces that announce them");

    private final String kind;
    private final String text;
    private final String remedy;

    SpeakerFact(String kind, String text, String remedy) {
        this.kind = kind;
        this.text = text;
        this.remedy = remedy;
    }

    /** Returns whether a reported problem of this kind is a fact. */
    public static boolean isFact(String kind) {
        return Stream.of(values()).anyMatch(fact -> fact.kind.equals(kind));
    }

    /** Returns whether it is stored as a hint. A controller reports a warning of a kind that it does not know. */
    public boolean isHint() {
        return this == SPARE_PORT;
    }

    /** Returns the stored name, which must not change after a release. */
    public String kind() {
        return kind;
    }

    public String text() {
        return text;
    }

    public String remedy() {
        return remedy;
    }
}
