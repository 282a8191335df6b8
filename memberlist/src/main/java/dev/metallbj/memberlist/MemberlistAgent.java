package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Self;
import dev.metallbj.memberlist.wire.Bytes;
import java.util.Set;

/**
 * One member of a gossip group, which tracks the other members and their metadata. Its "gossip" thread owns all state.
 * The methods are thread-safe and queue requests for that thread; only {@link #awaitLeft} and {@link #close} block.
 *
 * <p>Bind failures, wrong keys and invalid input from peers never cause an exception. They are reported to the
 * {@link Delegate}, and the agent keeps running. See docs/development/gossip.md.
 */
@SuppressWarnings("InlineMeSuggester") // the annotation would add a dependency
public final class MemberlistAgent implements AutoCloseable {
    private static final long CLOSE_MILLIS = 1_000;

    private final AgentRequests requests = new AgentRequests();
    private final AgentHost host;
    private final GossipEngine engine;

    /** Creates the agent. {@link #start} starts its thread, and {@link #open} opens its port. */
    public MemberlistAgent(AgentSettings settings, Delegate delegate) {
        this(settings, delegate, new GossipLoop());
    }

    MemberlistAgent(AgentSettings settings, Delegate delegate, AgentHost host) {
        this.host = host;
        this.engine = new GossipEngine(settings, delegate, requests, host);
    }

    /** Creates an agent that opens its port and joins immediately. */
    public static MemberlistAgent join(AgentSettings settings, Delegate delegate) {
        MemberlistAgent agent = new MemberlistAgent(settings, delegate);
        agent.start();
        agent.open();
        return agent;
    }

    /** Starts the thread, which is idle until {@link #open}. Call it once. */
    public void start() {
        host.start(engine);
    }

    /** Records that the result of {@link Delegate#peers} has changed. */
    public void peersChanged() {
        requests.peersChanged();
        host.wake();
    }

    /** Records that the result of {@link Delegate#nodes} has changed. */
    public void nodesChanged() {
        requests.nodesChanged();
        host.wake();
    }

    /** Returns the latest snapshot with a few volatile reads. {@link Delegate#changed} is called when it changes. */
    public View view() {
        // Read before the view, because the loop clears the request only after it has published.
        boolean rejoining = requests.isRejoining();
        View view = engine.view();
        return rejoining && view.phase() != View.Phase.STARTING
                ? new View(
                        View.Phase.STARTING,
                        view.since(),
                        view.peers(),
                        view.confirmedAt(),
                        view.shortestDetection(),
                        view.reception())
                : view;
    }

    /**
     * Returns when the loop's next timer is due, as a {@code System.nanoTime}, or {@code Long.MAX_VALUE} if there is
     * none. A time well in the past shows that gossip is starved of CPU. Packets that wait in the sockets do not count.
     * Costs one volatile read.
     */
    public long dueAt() {
        return engine.dueAt();
    }

    /** Opens the port and joins the group. Until then, no peer knows this member. A failed bind is retried. */
    public void open() {
        if (requests.open()) {
            host.wake();
        }
    }

    /**
     * Sets this member's metadata.
     *
     * @throws IllegalArgumentException if that is longer than 512 bytes
     */
    public void setMetadata(Bytes meta) {
        Self.checkMeta(meta);
        requests.setMetadata(meta);
        host.wake();
    }

    /**
     * Sends a message to another member's {@link Delegate#messageReceived}, in one packet that may be lost.
     *
     * @param content a few hundred bytes at most
     */
    public void sendMessage(String node, Bytes content) {
        requests.sendMessage(node, content);
        host.wake();
    }

    /**
     * Opens one TCP connection to a member's gossip port, even if that member is dead or has left. If the connection is
     * accepted or refused within 500 ms, the member's machine is running, and {@link Delegate#kernelResponded} is
     * called.
     */
    public void checkKernel(String node) {
        requests.checkKernel(node);
        host.wake();
    }

    /**
     * Returns whether the gossip thread has yet to open a connection that {@link #checkKernel} has requested. Until it
     * has, a missing response shows nothing about the member.
     */
    public boolean isKernelCheckQueued(String node) {
        return requests.isKernelCheckQueued(node);
    }

    /**
     * Returns whether a member has acked its last two probes only over TCP or through other members. UDP is then blocked
     * in at least one direction, so a {@link #sendMessage message} gets no response.
     */
    public boolean isUdpBlocked(String node) {
        return engine.isUdpBlocked(node);
    }

    /** Sets the members from which this one would take over. They are probed more closely when they fall silent. */
    public void setWatchedMembers(Set<String> nodes) {
        requests.successions(nodes);
        host.wake();
    }

    /**
     * Joins again after a network outage, when the state may be stale. The phase is {@link View.Phase#STARTING}
     * meanwhile.
     */
    public void rejoin() {
        requests.rejoin();
        host.wake();
    }

    /**
     * After a process pause, asks previously live members whether they still consider this one live.
     * {@link View#confirmedAt} becomes at least {@code since} when one responds, or after 300 ms.
     *
     * @param since a {@code System.nanoTime} after the pause
     */
    public void confirm(long since) {
        requests.confirm(since);
        host.wake();
    }

    /** Notifies the group that this member is leaving, and stops gossiping. */
    public void leave() {
        requests.leave();
        host.wake();
    }

    /**
     * Waits, after {@link #leave}, until the members have been notified or there are none.
     *
     * @return false on timeout
     */
    public boolean awaitLeft(long millis) throws InterruptedException {
        return engine.awaitLeft(millis);
    }

    /** Ends the thread and closes the port without notifying the group. Waits up to a second for the thread. */
    @Override
    public void close() {
        requests.close();
        host.wake();
        try {
            host.awaitEnd(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
