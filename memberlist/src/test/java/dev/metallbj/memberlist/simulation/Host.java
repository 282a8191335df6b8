package dev.metallbj.memberlist.simulation;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.state.Input;
import dev.metallbj.memberlist.state.Membership;
import dev.metallbj.memberlist.state.Output;
import dev.metallbj.memberlist.wire.Datagram;
import dev.metallbj.memberlist.wire.DatagramDecoder;
import dev.metallbj.memberlist.wire.DatagramEncoder;
import dev.metallbj.memberlist.wire.Encryption;
import dev.metallbj.memberlist.wire.KeyChoice;
import dev.metallbj.memberlist.wire.Message;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Simulates a machine with one process, which runs a {@link Membership}. While the process is paused, the kernel still
 * accepts connections and buffers the input.
 */
final class Host {
    private static final byte[] NO_NONCE = {};

    private final Simulation simulation;
    private final int index;
    private final Endpoint endpoint;
    private final DatagramEncoder encoder = new DatagramEncoder(Encryption.OFF, false);
    private final DatagramDecoder decoder = new DatagramDecoder(Encryption.OFF);
    private final Deque<Input> waiting = new ArrayDeque<>();

    private Optional<Membership> process = Optional.empty();
    private boolean powered = true;
    private long pausedUntil;
    private long plannedTick = Long.MAX_VALUE;
    /** The indexes of the hosts that consider this one dead or departed. */
    private final BitSet declaredDeadBy = new BitSet();

    private final Map<Host, Long> deadIncarnations = new HashMap<>();
    private long downSince;

    /** Counts starts and kills, so that input for an earlier process does not reach a later one. */
    private int generation;

    Host(Simulation simulation, int index, Endpoint endpoint) {
        this.simulation = simulation;
        this.index = index;
        this.endpoint = endpoint;
    }

    String name() {
        return "node-" + index;
    }

    int index() {
        return index;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** Returns whether the process exists, even if it is paused. */
    boolean isUp() {
        return powered && process.isPresent();
    }

    /** Records that an observer declared this incarnation dead. */
    void declaredDeadBy(Host observer, long incarnation) {
        declaredDeadBy.set(observer.index);
        deadIncarnations.put(observer, incarnation);
    }

    /** Returns the incarnation that the observer has declared dead since this host last started, or -1. */
    long deadIncarnation(Host observer) {
        return declaredDeadBy.get(observer.index) ? deadIncarnations.getOrDefault(observer, -1L) : -1;
    }

    long downSince() {
        return downSince;
    }

    BitSet declaredDeadBy() {
        return declaredDeadBy;
    }

    Membership membership() {
        return process.orElseThrow();
    }

    void start(Supplier<Membership> newProcess) {
        powered = true;
        generation++;
        waiting.clear();
        pausedUntil = simulation.agenda().now();
        process = Optional.of(newProcess.get());
        plannedTick = Long.MAX_VALUE;
        planTick();
    }

    /** Turns the machine off, so that it sends no more packets. */
    void cutPower() {
        kill();
        powered = false;
    }

    /** Ends the process. The kernel then refuses connections. */
    void kill() {
        if (isUp()) {
            downSince = simulation.agenda().now();
        }
        generation++;
        process = Optional.empty();
        waiting.clear();
    }

    void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, simulation.agenda().now() + nanos);
        int currentGeneration = generation;
        simulation.agenda().at(pausedUntil, () -> ifSameProcess(currentGeneration, this::resume));
    }

    void deliver(Input input) {
        if (process.isEmpty()) {
            return;
        }
        if (isPaused()) {
            waiting.add(input);
        } else {
            step(input);
        }
    }

    private boolean isPaused() {
        return simulation.agenda().now() < pausedUntil;
    }

    /** Handles the buffered input before the timers, as the agent does. */
    private void resume() {
        if (isPaused()) {
            return;
        }
        while (!waiting.isEmpty() && process.isPresent()) {
            step(waiting.poll());
        }
        tickIfDue();
    }

    private void step(Input input) {
        for (Output output : membership().step(simulation.agenda().now(), input)) {
            perform(output);
        }
        planTick();
    }

    private void planTick() {
        if (process.isEmpty()) {
            return;
        }
        long at = membership().wakeAt();
        if (at < plannedTick) {
            plannedTick = at;
            simulation.agenda().at(at, () -> tickPlannedFor(at));
        }
    }

    /** Runs a scheduled tick, unless an earlier one has replaced it. */
    private void tickPlannedFor(long at) {
        if (plannedTick == at) {
            plannedTick = Long.MAX_VALUE;
            tickIfDue();
        }
    }

    private void tickIfDue() {
        if (isPaused() || process.isEmpty()) {
            return;
        }
        if (membership().wakeAt() <= simulation.agenda().now()) {
            step(new Input.Tick());
        } else {
            planTick();
        }
    }

    private void ifSameProcess(int expectedGeneration, Runnable action) {
        if (generation == expectedGeneration && process.isPresent()) {
            action.run();
        }
    }

    private void perform(Output output) {
        switch (output) {
            case Output.Send(Endpoint to, List<byte[]> parts, boolean crc) -> {
                byte[] packet = encoder.encode(parts, crc, NO_NONCE, KeyChoice.PRIMARY);
                simulation
                        .host(to)
                        .ifPresent(other -> simulation
                                .network()
                                .packet(
                                        index,
                                        other.index,
                                        packet.length,
                                        () -> other.packetArrived(endpoint, packet)));
            }
            case Output.PingByStream(Endpoint to, Message.Ping ping, long giveUpAt) ->
                simulation.host(to).ifPresent(other -> pingByStream(other, ping, giveUpAt));
            case Output.Exchange(Endpoint to, boolean join) ->
                simulation.host(to).ifPresent(other -> exchange(other, join));
            default -> simulation.seen(this, output);
        }
    }

    private void packetArrived(Endpoint from, byte[] packet) {
        if (isUp()) {
            Datagram datagram = decoder.decode(packet, 0, packet.length);
            if (!datagram.drops().isEmpty()) {
                throw new AssertionError("our own packet was dropped: " + datagram.drops());
            }
            datagram.messages().forEach(message -> deliver(new Input.Received(from, message)));
        }
    }

    private void pingByStream(Host other, Message.Ping ping, long giveUpAt) {
        connect(
                other,
                giveUpAt,
                () -> {
                    deliver(new Input.StreamConnected(ping.sequence()));
                    other.whenRunning(() -> {
                        if (other.membership().isForSelf(ping)) {
                            simulation.network().segment(other.index, index, 100, () -> {
                                if (simulation.agenda().now() <= giveUpAt) {
                                    deliver(new Input.StreamAcked(ping.sequence()));
                                }
                            });
                        }
                    });
                },
                () -> deliver(new Input.StreamRefused(ping.sequence())));
    }

    private void exchange(Host other, boolean join) {
        long giveUpAt =
                simulation.agenda().now() + simulation.parameters().tcpTimeout().toNanos();
        connect(
                other,
                giveUpAt,
                () -> {
                    Message.PushPull mine = membership().localState(join);
                    int size = 80 * mine.nodes().size();
                    simulation
                            .network()
                            .segment(
                                    index,
                                    other.index,
                                    size,
                                    () -> other.whenRunning(() -> {
                                        Message.PushPull theirs =
                                                other.membership().localState(false);
                                        other.deliver(new Input.Exchanged(mine, Optional.empty()));
                                        simulation
                                                .network()
                                                .segment(
                                                        other.index,
                                                        index,
                                                        size,
                                                        () -> deliver(new Input.Exchanged(
                                                                theirs, Optional.of(other.endpoint))));
                                    }));
                },
                () -> {});
    }

    private void connect(Host other, long giveUpAt, Runnable connected, Runnable refused) {
        int currentGeneration = generation;
        simulation
                .network()
                .handshake(
                        index,
                        other.index,
                        () -> ifSameProcess(currentGeneration, () -> {
                            if (other.powered && simulation.agenda().now() <= giveUpAt) {
                                (other.process.isPresent() ? connected : refused).run();
                            }
                        }));
    }

    /** Runs the action once the process is not paused. */
    private void whenRunning(Runnable action) {
        int currentGeneration = generation;
        simulation
                .agenda()
                .at(
                        pausedUntil,
                        () -> ifSameProcess(currentGeneration, () -> {
                            if (isPaused()) {
                                whenRunning(action);
                            } else {
                                action.run();
                            }
                        }));
    }
}
