package dev.metallbj.lab.product;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.ReachabilityChecker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Records from a client, about ten times per second, which nodes announce and serve each IP. Runs its own thread until
 * it is closed. Thread-safe.
 */
final class ServiceMonitor implements AutoCloseable {
    /**
     * One check of one IP.
     *
     * @param at the time since the monitor started
     * @param announcers the nodes whose MAC addresses were in the ARP or NDP replies; other hosts are left out
     * @param server the node that served a datagram, which follows the client's neighbor cache
     */
    record Sample(Duration at, Set<String> announcers, Optional<String> server) {
        boolean isServed() {
            return !announcers.isEmpty() && server.isPresent();
        }

        private String state() {
            return announcers + server.map(node -> " served by " + node).orElse(" not served");
        }
    }

    /** The samples of one IP, in order. */
    record History(IpAddress ip, List<Sample> samples) {
        /** Returns the nodes that served the client, with one entry for each move. */
        List<String> servers() {
            List<String> servers = new ArrayList<>();
            samples.stream().flatMap(sample -> sample.server().stream()).forEach(node -> {
                if (servers.isEmpty() || !servers.getLast().equals(node)) {
                    servers.add(node);
                }
            });
            return servers;
        }

        /** Returns the longest time from the first to the last of consecutive samples that match. */
        Duration longest(Predicate<Sample> matches) {
            Duration longest = Duration.ZERO;
            int first = 0;
            for (int i = 0; i < samples.size(); i++) {
                if (!matches.test(samples.get(i))) {
                    first = i + 1;
                } else {
                    Duration period =
                            samples.get(i).at().minus(samples.get(first).at());
                    longest = period.compareTo(longest) > 0 ? period : longest;
                }
            }
            return longest;
        }

        /** Returns the history from the first matching sample on. */
        History from(Predicate<Sample> matches) {
            return new History(ip, samples.stream().dropWhile(matches.negate()).toList());
        }

        boolean endsWith(Predicate<Sample> matches) {
            return !samples.isEmpty() && matches.test(samples.getLast());
        }

        /** Lists the first changes. */
        @Override
        public String toString() {
            List<String> changes = new ArrayList<>();
            for (int i = 0; i < samples.size(); i++) {
                Sample sample = samples.get(i);
                if (i == 0 || !sample.state().equals(samples.get(i - 1).state())) {
                    changes.add(sample.at().toMillis() + " ms " + sample.state());
                }
            }
            return ip + ": " + changes.stream().limit(12).collect(Collectors.joining("; "));
        }
    }

    private final Lab lab;
    private final ReachabilityChecker checker;
    private final Map<IpAddress, ConcurrentLinkedQueue<Sample>> samples = new ConcurrentHashMap<>();
    private final long startedAt = System.nanoTime();
    private final FutureTask<Boolean> task = new FutureTask<>(this::run, true);
    private volatile boolean closed;

    private ServiceMonitor(Lab lab, ClientHost client, int port) {
        this.lab = lab;
        this.checker = new ReachabilityChecker(client, port);
    }

    /** @param port the Services' UDP port */
    static ServiceMonitor start(Lab lab, ClientHost client, int port) {
        ServiceMonitor monitor = new ServiceMonitor(lab, client, port);
        Thread.ofPlatform().daemon().name("service-monitor").start(monitor.task);
        return monitor;
    }

    /** Adds an IP to the following checks. */
    void watch(IpAddress ip) {
        samples.put(ip, new ConcurrentLinkedQueue<>());
    }

    History history(IpAddress ip) {
        return new History(ip, List.copyOf(samples.getOrDefault(ip, new ConcurrentLinkedQueue<>())));
    }

    private void run() {
        while (!closed) {
            Duration at = Duration.ofNanos(System.nanoTime() - startedAt);
            Map<IpAddress, ReachabilityChecker.Result> results = checker.check(List.copyOf(samples.keySet()));
            samples.forEach((ip, history) -> {
                ReachabilityChecker.Result result = results.get(ip);
                if (result != null) {
                    history.add(new Sample(at, announcers(result), result.server()));
                }
            });
        }
    }

    private Set<String> announcers(ReachabilityChecker.Result result) {
        return result.macs().stream()
                .flatMap(mac -> lab.nodeWithMac(mac).stream())
                .map(LabNode::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Stops the checks. The histories remain available.
     *
     * @throws IllegalStateException if the checks had ended with an error
     */
    @Override
    public void close() {
        closed = true;
        try (checker) {
            task.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the client's checks failed", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
