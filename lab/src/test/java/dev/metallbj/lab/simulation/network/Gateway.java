package dev.metallbj.lab.simulation.network;

import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.List;

/** The nodes' default gateway. It replies for its own addresses, and with proxy ARP for all others too. */
public final class Gateway {
    private static final long PROXY_DELAY = 100 * Scheduler.MILLISECOND;

    private final Scheduler scheduler;
    private final Port port;
    private final Kernel kernel;
    private int proxyRequests;

    public Gateway(Scheduler scheduler, Port port) {
        this.scheduler = scheduler;
        this.port = port;
        this.kernel = new Kernel(List.of(port));
        port.onFrame(this::receive);
    }

    public Port port() {
        return port;
    }

    /** Replies to every request with the gateway's MAC address, until the returned action runs. */
    public Runnable enableProxy() {
        proxyRequests++;
        return () -> proxyRequests--;
    }

    private void receive(Frame frame) {
        if (port.hasAddress(frame.target())) {
            kernel.receive(port, frame);
        } else if (proxyRequests > 0 && frame.kind() == Frame.Kind.REQUEST) {
            scheduler.after(PROXY_DELAY, () -> port.send(frame.reply(port.mac(), false), Frame.Origin.OTHER));
        }
    }
}
