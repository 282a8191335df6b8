package dev.metallbj.lab.demo;

import java.util.ArrayList;
import java.util.List;

/** Opens sequential TCP connections from the client to a Service, on its own thread, until closed. */
final class TcpTraffic implements AutoCloseable {
    /**
     * The result of one connection.
     *
     * @param nanoTime when it ended
     * @param from the name of the node that responded, or the error
     */
    record Response(long nanoTime, String from) {}

    private final ServiceChecker visitor;
    private final ConnectionResult.Target target;
    private final Thread thread;
    private final List<Response> answers = new ArrayList<>();
    private volatile boolean closed;

    private TcpTraffic(ServiceChecker visitor, ConnectionResult.Target target) {
        this.visitor = visitor;
        this.target = target;
        this.thread = Thread.ofPlatform().daemon().name("traffic").unstarted(this::run);
    }

    static TcpTraffic start(ServiceChecker visitor, ConnectionResult.Target target) {
        TcpTraffic traffic = new TcpTraffic(visitor, target);
        traffic.thread.start();
        return traffic;
    }

    private void run() {
        while (!closed) {
            String from = visitor.answer(target);
            synchronized (answers) {
                answers.add(new Response(System.nanoTime(), from));
            }
        }
    }

    /** Returns the results so far, in order. */
    List<Response> answers() {
        synchronized (answers) {
            return List.copyOf(answers);
        }
    }

    /** Stops after the current connection. */
    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
