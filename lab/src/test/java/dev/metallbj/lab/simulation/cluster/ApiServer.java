package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.lab.simulation.network.Port;
import dev.metallbj.lab.simulation.network.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Stores the {@link ApiState} and notifies watches of each change. */
public final class ApiServer {
    private final Port port;
    private final List<Runnable> watches = new ArrayList<>();
    private final ReportTable statuses = new ReportTable();
    private final ReportTable awayFromHome = new ReportTable();
    private ApiState state = ApiState.EMPTY;
    private int outages;

    /** @param port that of a host of its own, or a node's management port */
    ApiServer(Port port) {
        this.port = port;
    }

    /** Stops the API server and Kubernetes' controllers until the returned action runs. */
    public Runnable stop() {
        outages++;
        return () -> outages--;
    }

    /** Like {@link #stop}, if they run on this node. */
    public Runnable stopIfOn(Node node) {
        return port.equals(node.managementPort()) ? stop() : () -> {};
    }

    boolean isRunning() {
        return outages == 0;
    }

    public ApiState state() {
        return state;
    }

    /** Overwrites the set of Ready Nodes until the control plane's next sync. */
    public void overwriteReadyNodes(Set<String> nodes) {
        update(state.withReadiness(nodes, state.readySpeakers()));
    }

    /** The ServiceL2Status objects. */
    ReportTable statuses() {
        return statuses;
    }

    /** The {@code servicesAwayFromHome} conditions. */
    ReportTable awayFromHome() {
        return awayFromHome;
    }

    boolean isReachableFrom(Port client) {
        return isRunning() && (client.equals(port) || port.segment().connects(client, port, Traffic.API));
    }

    void update(ApiState next) {
        state = next;
        watches.forEach(Runnable::run);
    }

    /** Calls the listener after each change, until the returned action runs. */
    Runnable watch(Runnable listener) {
        watches.add(listener);
        return () -> watches.remove(listener);
    }
}
