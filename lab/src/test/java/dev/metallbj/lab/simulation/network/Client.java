package dev.metallbj.lab.simulation.network;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A host that uses every Service all the time. Its neighbor cache follows RFC 4861 section 7.3 and Linux's defaults: an
 * entry is trusted for 35 s, then confirmed with three unicast requests, then resolved again by broadcast.
 */
public final class Client {
    /** The longest time for which a wrong entry survives if no announcement corrects it. */
    public static final long EXPIRY_TIME = 40 * Scheduler.SECOND;

    private static final long TRUST_TIME = 35 * Scheduler.SECOND;
    private static final int UNICAST_REQUESTS = 3;

    /** Of several ARP replies within this time, Linux keeps the first. */
    private static final long LOCK_TIME = Scheduler.SECOND;

    private static final class Entry {
        Optional<MacAddress> mac = Optional.empty();
        Frame.Origin origin = Frame.Origin.SPEAKER;
        long changedAt;
        long trustedUntil;
        int requests;
    }

    private final Scheduler scheduler;
    private final Port port;
    private final Map<IpAddress, Entry> cache = new LinkedHashMap<>();
    private BiConsumer<IpAddress, MacAddress> listener = (_, _) -> {};

    public Client(Scheduler scheduler, Port port) {
        this.scheduler = scheduler;
        this.port = port;
        port.onFrame(this::receive);
        // A sample at the same instant would see every expired entry before the reply that replaces it.
        scheduler.after(
                Scheduler.MILLISECOND, () -> scheduler.every(Scheduler.SECOND, () -> cache.forEach(this::resolve)));
    }

    public Port port() {
        return port;
    }

    public void use(IpAddress ip) {
        cache.put(ip, new Entry());
    }

    public Optional<MacAddress> cached(IpAddress ip) {
        return Objects.requireNonNull(cache.get(ip)).mac;
    }

    /** Whether a kernel or a proxy, rather than a speaker, supplied the cached MAC address. */
    public boolean wasMisled(IpAddress ip) {
        Entry entry = Objects.requireNonNull(cache.get(ip));
        return entry.mac.isPresent() && entry.origin == Frame.Origin.OTHER;
    }

    /** Calls the listener whenever a speaker's frame changes an entry. */
    public void onRedirect(BiConsumer<IpAddress, MacAddress> newListener) {
        listener = newListener;
    }

    private void resolve(IpAddress ip, Entry entry) {
        if (scheduler.now() >= entry.trustedUntil) {
            if (entry.requests++ >= UNICAST_REQUESTS) {
                entry.mac = Optional.empty();
            }
            port.send(Frame.request(port, ip, entry.mac), Frame.Origin.OTHER);
        }
    }

    private void receive(Frame frame) {
        Entry entry = frame.senderIp().map(cache::get).orElse(null);
        if (entry == null) {
            return;
        }
        boolean differs = !entry.mac.equals(Optional.of(frame.senderMac()));
        boolean isLocked = frame.target().isV4()
                && frame.kind() == Frame.Kind.REPLY
                && scheduler.now() - entry.changedAt < LOCK_TIME;
        if (differs && entry.mac.isPresent() && (isLocked || !frame.overrides())) {
            return;
        }
        if (differs) {
            entry.mac = Optional.of(frame.senderMac());
            entry.origin = frame.origin();
            entry.changedAt = scheduler.now();
            if (frame.origin() == Frame.Origin.SPEAKER) {
                listener.accept(frame.senderIp().orElseThrow(), frame.senderMac());
            }
        }
        if (differs || frame.kind() == Frame.Kind.REPLY) {
            entry.trustedUntil = scheduler.now() + TRUST_TIME;
            entry.requests = 0;
        }
    }
}
