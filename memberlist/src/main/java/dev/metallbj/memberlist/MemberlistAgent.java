package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Self;
import dev.metallbj.memberlist.wire.Bytes;
import java.util.Set;

/**
 * One member of a group: finds out who of the others is there, and what they say about themselves. Its thread "gossip" owns everything; the
 * methods here leave requests for it, from any thread, and never block, except {@link #awaitLeft} and {@link #close}.
 *
 * <p>A port that cannot be opened, a wrong key, whatever a peer sends: nothing of it is thrown here. The {@link Delegate} is told, and the agent
 * keeps running. Source: docs/development/gossip.md.
 */
public final class MemberlistAgent implements AutoCloseable {
    private static final long CLOSE_MILLIS = 1_000;

    private final Requests requests = new Requests();
    private final AgentHost host;
    private final GossipEngine engine;

    /** Makes the agent; {@link #start} starts its thread, {@link #open} opens its port. */
    public MemberlistAgent(AgentSettings settings, Delegate delegate) {
        this(settings, delegate, new GossipLoop());
    }

    MemberlistAgent(AgentSettings settings, Delegate delegate, AgentHost host) {
        this.host = host;
        this.engine = new GossipEngine(settings, delegate, requests, host);
    }

    /** Makes an agent that opens its port and joins at once. */
    public static MemberlistAgent join(AgentSettings settings, Delegate delegate) {
        MemberlistAgent agent = new MemberlistAgent(settings, delegate);
        agent.start();
        agent.open();
        return agent;
    }

    /** Starts the thread; once. Until {@link #open} it only turns. */
    public void start() {
        host.start(engine);
    }

    /** {@link Delegate#peers} says something else now. */
    public void peersChanged() {
        requests.peersChanged();
        host.wake();
    }

    /** {@link Delegate#nodes} says something else now. */
    public void nodesChanged() {
        requests.nodesChanged();
        host.wake();
    }

    /** The newest snapshot: some volatile reads, any thread. {@link Delegate#changed} is called after it has changed. */
    public View view() {
        // Asked before the view is read: the loop withdraws the request only after it has published.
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
     * When the loop wanted to look at its timers: a {@code System.nanoTime}, {@code Long.MAX_VALUE} when it has none. When that is well in
     * the past, this process gets too little CPU for gossip. Packets that wait in the sockets do not count. One volatile read, any thread.
     */
    public long dueAt() {
        return engine.dueAt();
    }

    /** Opens the port and joins. Before this nobody knows of this member. A port that cannot be opened is tried again and again. */
    public void open() {
        if (requests.open()) {
            host.wake();
        }
    }

    /**
     * What this member says about itself from now on.
     *
     * @throws IllegalArgumentException if that is longer than 512 bytes
     */
    public void describe(Bytes meta) {
        Self.checkMeta(meta);
        requests.describe(meta);
        host.wake();
    }

    /**
     * Says something to the program around another member, in one packet that may be lost; {@link Delegate#told} gets it there.
     *
     * @param content a few hundred bytes at most
     */
    public void tell(String node, Bytes content) {
        requests.tell(node, content);
        host.wake();
    }

    /** The members from which this one would take over something: they are looked at closely when they fall silent. */
    public void successions(Set<String> nodes) {
        requests.successions(nodes);
        host.wake();
    }

    /** The network was gone, and what is known may be old: joins anew. {@link View.Phase#STARTING} from now on until that is done. */
    public void rejoin() {
        requests.rejoin();
        host.wake();
    }

    /**
     * This process was stopped: asks members that were live before whether they still hold this one for live. {@link View#confirmedAt} becomes at least
     * {@code since} when one has answered, or none has within 300 ms.
     *
     * @param since as {@code System.nanoTime}, later than the stop
     */
    public void confirm(long since) {
        requests.confirm(since);
        host.wake();
    }

    /** Tells everybody that this member goes; it stays quiet from then on. */
    public void leave() {
        requests.leave();
        host.wake();
    }

    /**
     * After {@link #leave}: waits until everybody was told, or there is nobody to tell.
     *
     * @return whether that was so within the time given
     */
    public boolean awaitLeft(long millis) throws InterruptedException {
        return engine.awaitQuiet(millis);
    }

    /** Ends the thread and closes the port; nobody is told. Waits up to a second for the thread. */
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
