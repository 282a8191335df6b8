package dev.metallbj.controller.diagnosis;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.render.ClientTestPlan;
import dev.metallbj.controller.diagnosis.render.DetailsCommands;
import dev.metallbj.controller.diagnosis.render.HealthCommands;
import dev.metallbj.controller.diagnosis.render.ListCommands;
import dev.metallbj.controller.diagnosis.render.PlanCommands;
import dev.metallbj.controller.diagnosis.render.RequestException;
import dev.metallbj.controller.diagnosis.render.Response;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import dev.metallbj.controller.diagnosis.snapshot.UnmanagedService;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Maps the path of each plugin command to its renderer. Any thread. */
final class CommandRouter {
    /** Runs a command on the caller's thread. */
    interface Command {
        Response run(Query query) throws RequestException, InterruptedException;
    }

    private final StatusSource source;

    CommandRouter(StatusSource source) {
        this.source = source;
    }

    Optional<Command> find(String path) {
        Command command = switch (path) {
            case "/status" -> _ -> HealthCommands.status(source.diagnose());
            case "/doctor" -> _ -> HealthCommands.doctor(source.diagnose());
            case "/version" -> query -> HealthCommands.version(source.cached(), query.get("client"));
            case "/services" ->
                query -> ListCommands.services(
                        source.diagnose(),
                        query.get("namespace"),
                        query.get("pool"),
                        query.get("node"),
                        SelectorParser.parse(query.get("selector")));
            case "/nodes" -> _ -> ListCommands.nodes(source.diagnose());
            case "/pools" -> _ -> ListCommands.pools(source.diagnose());
            case "/peers" -> _ -> ListCommands.peers(source.diagnose());
            case "/history" -> query -> ListCommands.history(source.diagnose(), query.get("namespace"));
            case "/who" -> this::who;
            case "/why" -> query -> why(query, true);
            case "/story" ->
                query -> query.has("node")
                        ? DetailsCommands.node(source.diagnoseAtOnce(), query.node())
                        : why(query, false);
            case "/test" -> this::test;
            case "/what-if" -> this::whatIf;
            case "/move" -> this::move;
            case "/spread" -> query -> PlanCommands.spread(source.diagnose(), query.get("namespace"));
            default -> null;
        };
        return Optional.ofNullable(command).map(found -> query -> {
            requireLoaded(inputs(path, query), !path.equals("/story"));
            return found.run(query);
        });
    }

    /** Returns the permanent caches without which a command would report that an object does not exist or qualify. */
    private static List<Topic> inputs(String path, Query query) {
        return switch (path) {
            case "/status", "/doctor", "/version", "/history" -> List.of();
            case "/what-if", "/move", "/spread" ->
                List.of(Topic.SERVICES, Topic.NODES, Topic.SPEAKER_PODS, Topic.ADVERTISEMENTS);
            default ->
                path.equals("/nodes") || query.has("node")
                        ? List.of(Topic.SERVICES, Topic.NODES)
                        : List.of(Topic.SERVICES);
        };
    }

    private void requireLoaded(List<Topic> inputs, boolean mayWait) throws RequestException, InterruptedException {
        if (mayWait && !Collections.disjoint(inputs, source.unloaded())) {
            var _ = source.diagnose(); // An unloaded cache has a grace period, for which this waits.
        }
        for (Topic topic : source.unloaded()) {
            if (inputs.contains(topic)) {
                throw RequestException.notLoaded(topic);
            }
        }
    }

    private Response who(Query query) throws RequestException, InterruptedException {
        IpAddress ip = query.address();
        return DetailsCommands.who(source.diagnose(), ip);
    }

    private Response why(Query query, boolean mayWait) throws RequestException, InterruptedException {
        ServiceKey named = query.has("address")
                ? DetailsCommands.requireServiceWith(source.cached(), query.address())
                : query.service();
        Optional<UnmanagedService> unmanaged = source.unmanaged(named);
        if (unmanaged.isPresent()) {
            return DetailsCommands.whyIgnored(source.cached(), unmanaged.get());
        }
        Diagnosis diagnosis = mayWait ? source.diagnose() : source.diagnoseAtOnce();
        ServiceKey key = query.has("address")
                ? DetailsCommands.firstHolderOf(diagnosis, query.address()).orElse(named)
                : named;
        return DetailsCommands.why(diagnosis, key, diagnosis.service(key).isPresent() ? source.events(key) : List.of());
    }

    private Response test(Query query) throws RequestException, InterruptedException {
        if (query.has("address")) {
            IpAddress ip = query.address();
            return ClientTestPlan.forIp(source.diagnose(), ip);
        }
        ServiceKey key = query.service();
        Optional<UnmanagedService> unmanaged = source.unmanaged(key);
        return unmanaged.isPresent()
                ? ClientTestPlan.forIgnored(unmanaged.get())
                : ClientTestPlan.forService(source.diagnose(), key);
    }

    private Response whatIf(Query query) throws RequestException, InterruptedException {
        String node = query.node();
        return PlanCommands.whatIf(source.diagnose(), node);
    }

    private Response move(Query query) throws RequestException, InterruptedException {
        ServiceKey key = query.service();
        String node = query.node();
        return PlanCommands.move(source.diagnose(), key, node);
    }
}
