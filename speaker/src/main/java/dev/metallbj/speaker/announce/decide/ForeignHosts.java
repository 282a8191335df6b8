package dev.metallbj.speaker.announce.decide;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.inquiry.AddressProbes;
import dev.metallbj.speaker.inquiry.Budget;
import dev.metallbj.speaker.inquiry.Conflicts;
import dev.metallbj.speaker.inquiry.Question;
import dev.metallbj.speaker.inquiry.Target;
import dev.metallbj.speaker.link.Link;
import dev.metallbj.speaker.packet.Claim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What to do about other machines that have an address of ours (behaviour 7.4): say so, and announce it all the same, or not. Owned by the
 * announcer's loop thread.
 */
public final class ForeignHosts {
    private final boolean refuses;
    private final Consumer<Notice> notices;
    private final Conflicts conflicts = new Conflicts();
    private final AddressProbes probes = new AddressProbes();

    /** Services that would announce an address and do not, because somebody else has it. */
    private final Map<IpAddress, Set<String>> refused = new HashMap<>();

    private final Set<IpAddress> toDefend = new HashSet<>();
    private final Set<String> concerned = new HashSet<>();

    /** Where all that is announced has been asked for. */
    private OpenInterfaces known = OpenInterfaces.NONE;

    private boolean on;

    /** @param refuses {@code --on-conflict refuse} */
    public ForeignHosts(boolean refuses, Consumer<Notice> notices) {
        this.refuses = refuses;
        this.notices = notices;
    }

    /** Returns whether an IP that another host uses is left unannounced. */
    public boolean refuses() {
        return refuses;
    }

    /** Returns whether a Service is waiting to announce the IP. */
    public boolean isWatching(IpAddress ip) {
        return refused.containsKey(ip) || !probes.waiting(ip).isEmpty();
    }

    /** Whether this is looked at: not under classic rules. */
    public void lookAt(boolean present) {
        if (present && !on) {
            known = OpenInterfaces.NONE;
        } else if (!present && on) {
            conflicts.clear().forEach(ip -> notices.accept(new Notice.ConflictOver(ip, false)));
            refused.values().forEach(concerned::addAll);
            refused.clear();
        }
        on = present;
    }

    /**
     * Whether the Service may announce the address.
     *
     * @param isNew whether nobody has announced it before, as far as this node knows
     * @param interfaces on which it would be announced, as far as they are open
     */
    boolean admits(IpAddress ip, String service, boolean isNew, OpenInterfaces open, Interfaces interfaces, long now) {
        if (!refuses || !on) {
            return true;
        }
        if (conflicts.isContested(ip)) {
            refused.computeIfAbsent(ip, _ -> new HashSet<>()).add(service);
            return false;
        }
        return !isNew || probes.admits(ip, service, open.names(ip.family(), interfaces), now);
    }

    /** The Service is not this node's, or not any more. */
    void release(String service) {
        probes.release(service);
        if (!refused.isEmpty()) {
            refused.entrySet().removeIf(one -> {
                boolean isLast =
                        one.getValue().remove(service) && one.getValue().isEmpty();
                if (isLast) {
                    forget(one.getKey());
                }
                return isLast;
            });
        }
    }

    private void forget(IpAddress ip) {
        if (conflicts.forget(ip)) {
            notices.accept(new Notice.ConflictOver(ip, false));
        }
    }

    /**
     * A station that is no speaker's claims an address.
     *
     * @param holders Services that announce it
     */
    public void claimed(Claim claim, Set<String> holders, long now) {
        Set<String> services = new HashSet<>(holders);
        services.addAll(probes.waiting(claim.ip()));
        services.addAll(refused.getOrDefault(claim.ip(), Set.of()));
        if (!on || services.isEmpty()) {
            return;
        }
        if (conflicts.claimed(new Target(claim.ip(), claim.interfaceName()), claim.mac(), now)) {
            notices.accept(new Notice.AddressConflict(services, claim, refuses));
        }
        if (refuses) {
            concerned.addAll(services);
        } else if (conflicts.takeDefence(claim.ip(), now)) {
            toDefend.add(claim.ip());
        }
    }

    /** Addresses to be claimed once, now. */
    public Set<IpAddress> takeDefences() {
        Set<IpAddress> taken = Set.copyOf(toDefend);
        toDefend.clear();
        return taken;
    }

    /** An address is announced on other interfaces than before. */
    public void changed(IpAddress ip, Interfaces before, Interfaces after, OpenInterfaces open, long now) {
        boolean anywhere = false;
        for (Link link : open.of(ip.family())) {
            boolean is = after.contains(link.name());
            anywhere |= is;
            Target target = new Target(ip, link.name());
            if (!is) {
                conflicts.withdrawn(target);
            } else if (on && !before.contains(link.name())) {
                conflicts.announced(target, now);
            }
        }
        if (!anywhere && !refused.containsKey(ip)) {
            forget(ip);
        }
    }

    /**
     * Looks for interfaces that are new: what is announced there is asked for there.
     *
     * @param announced gives the addresses that are announced on an interface
     */
    public void follow(OpenInterfaces open, Function<String, List<IpAddress>> announced, long now) {
        if (!on || open.equals(known)) {
            return;
        }
        Set<String> fresh = open.names();
        fresh.removeAll(known.names());
        known = open;
        for (String name : fresh) {
            announced.apply(name).forEach(ip -> conflicts.announced(new Target(ip, name), now));
        }
    }

    /** Ends what time ends. */
    public void conclude(long now) {
        concerned.addAll(probes.conclude(now));
        for (IpAddress ip : conflicts.conclude(now)) {
            notices.accept(new Notice.ConflictOver(ip, true));
            Set<String> waited = refused.remove(ip);
            concerned.addAll(waited == null ? Set.of() : waited);
        }
    }

    /** Services that have to be decided again. */
    public Set<String> takeConcerned() {
        Set<String> taken = Set.copyOf(concerned);
        concerned.clear();
        return taken;
    }

    /** Everybody is asked for the address soon. */
    public void ask(Target target, long now) {
        if (on) {
            conflicts.announced(target, now);
        }
    }

    /** Questions to everybody that go out now. */
    public List<Question> collect(Budget budget, long now) {
        List<Question> questions = new ArrayList<>(probes.collect(budget, now));
        questions.addAll(conflicts.collect(budget, now));
        return questions;
    }

    /** Adds every address that is not announced here and whose claims matter all the same. */
    public void watched(Set<IpAddress> out) {
        probes.watched(out);
        out.addAll(refused.keySet());
    }

    /** When there is something to do next. */
    public long nextDue(long now) {
        return Math.min(probes.nextDue(now), conflicts.nextDue(now));
    }
}
