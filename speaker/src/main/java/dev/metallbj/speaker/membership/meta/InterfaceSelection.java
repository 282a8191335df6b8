package dev.metallbj.speaker.membership.meta;

import dev.metallbj.speaker.membership.meta.MemberMeta.Interface;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The interfaces that a speaker lists in its metadata, which has too little room for a node with many. Another speaker
 * can stand in on an interface only if it knows the interface's subnets and address. Pure.
 *
 * @param truncated whether interfaces were omitted
 */
public record InterfaceSelection(List<Interface> interfaces, boolean truncated) {
    /** The selection before the interfaces have been read. */
    public static final InterfaceSelection NONE = new InterfaceSelection(List.of(), false);

    public InterfaceSelection {
        interfaces = List.copyOf(interfaces);
    }

    /**
     * Selects from a node's interfaces. If all fit, they keep their order.
     *
     * @param preferred the names of the interfaces that matter most, in descending order of importance
     */
    public static InterfaceSelection of(List<Interface> all, List<String> preferred) {
        if (all.stream().mapToInt(MemberMetaCodec::fullLength).sum() <= MemberMetaCodec.INTERFACES_LENGTH) {
            return new InterfaceSelection(all, false);
        }
        List<Interface> sorted = new ArrayList<>(all);
        sorted.sort(Comparator.comparingInt(
                one -> preferred.contains(one.name()) ? preferred.indexOf(one.name()) : preferred.size()));
        return withAllNames(sorted, preferred).orElseGet(() -> firstThatFit(sorted));
    }

    /** With a complete list of names, the election still skips a node whose allowed interfaces are down. */
    private static Optional<InterfaceSelection> withAllNames(List<Interface> sorted, List<String> preferred) {
        List<Interface> listed = new ArrayList<>();
        int length = 0;
        for (Interface one : sorted) {
            boolean isPreferred = preferred.contains(one.name());
            length += isPreferred ? MemberMetaCodec.fullLength(one) : MemberMetaCodec.nameLength(one);
            listed.add(
                    isPreferred
                            ? one
                            : new Interface(one.name(), one.mac(), one.reach(), Optional.empty(), one.hasFailed()));
        }
        return length <= MemberMetaCodec.INTERFACES_LENGTH
                ? Optional.of(new InterfaceSelection(listed, false))
                : Optional.empty();
    }

    private static InterfaceSelection firstThatFit(List<Interface> sorted) {
        List<Interface> listed = new ArrayList<>();
        int remaining = MemberMetaCodec.INTERFACES_LENGTH;
        for (Interface one : sorted) {
            int length = MemberMetaCodec.fullLength(one);
            if (length <= remaining) {
                listed.add(one);
                remaining -= length;
            }
        }
        return new InterfaceSelection(listed, true);
    }
}
