package dev.metallbj.speaker.datapath;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.datapath.analysis.KernelRoutes;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the routing tables on its own thread, because a node can have thousands of routes. Thread-safe. */
public final class RouteCache {
    private final Supplier<KernelRoutes> reader;
    private final ScheduledExecutorService thread;
    private final Runnable onChange;
    private volatile KernelRoutes routes = KernelRoutes.NONE;
    private volatile Gateways gateways = Gateways.NONE;
    private volatile Set<IpAddress> addresses = Set.of();
    private volatile Set<String> withIpv4 = Set.of();

    /** @param onChange called after the routes have changed; must not block */
    public RouteCache(Supplier<KernelRoutes> reader, ScheduledExecutorService thread, Runnable onChange) {
        this.reader = reader;
        this.thread = thread;
        this.onChange = onChange;
    }

    /** Reads the routes before it returns, and then every minute. */
    public void start() {
        read();
        var _ = thread.scheduleWithFixedDelay(this::read, 1, 1, TimeUnit.MINUTES);
    }

    public KernelRoutes routes() {
        return routes;
    }

    public Gateways gateways() {
        return gateways;
    }

    /** Reads the routes again in the background. */
    public void refresh() {
        thread.execute(this::read);
    }

    /** Refreshes the routes if the node's usable addresses have changed. A Pod's interface adds none. */
    public void follow(Links links) {
        Set<String> up = links.all().stream().filter(Link::isUp).map(Link::name).collect(Collectors.toSet());
        Set<IpAddress> current = links.local().entrySet().stream()
                .filter(entry -> up.contains(entry.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        // An address that moves to another interface takes its routes along.
        Set<String> owners = links.withIpv4().stream().filter(up::contains).collect(Collectors.toSet());
        if (!current.equals(addresses) || !owners.equals(withIpv4)) {
            addresses = current;
            withIpv4 = owners;
            refresh();
            // Routes can appear a moment after the addresses that they depend on.
            var _ = thread.schedule(this::read, 1, TimeUnit.SECONDS);
        }
    }

    private synchronized void read() {
        KernelRoutes current = reader.get();
        if (!current.equals(routes)) {
            routes = current;
            gateways = new Gateways(
                    current.firstGateways(),
                    current.nextHops(),
                    current.defaultGateways(),
                    current.interfaces(IpFamily.IPV4));
            onChange.run();
        }
    }
}
