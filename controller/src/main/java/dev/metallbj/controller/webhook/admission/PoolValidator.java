package dev.metallbj.controller.webhook.admission;

import dev.metallbj.config.Config;
import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.pool.PoolConfiguration;
import dev.metallbj.controller.webhook.UnavailableException;
import dev.metallbj.controller.webhook.admission.AdmissionRequest.Item;
import dev.metallbj.controller.webhook.admission.AdmissionRequest.Operation;
import dev.metallbj.controller.webhook.admission.PoolChangeImpact.LostIps;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.ConfigWarnings;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.text.Truncation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Validates IPAddressPools (behaviour 1.1). A pool is denied only for problems that it has or introduces, so that an
 * invalid configuration can be repaired one object at a time. A change or deletion that takes IPs from Services is
 * allowed with a warning. The suppliers are called on the webhook server's threads.
 *
 * @param namespace the controller's namespace
 * @param lbClass the value of {@code --lb-class}
 * @param services the cached Services
 * @param nodes maps each node address to the name of a node that has it
 */
record PoolValidator(
        String namespace,
        String lbClass,
        StoredObjects stored,
        Supplier<? extends Collection<Service>> services,
        Supplier<Map<IpAddress, String>> nodes)
        implements Validator<IPAddressPool.Spec> {

    /** An entry takes about 500 bytes in the controller and in every speaker, and all must fit in 100 MiB. */
    private static final int MAX_ENTRIES = 10_000;

    private static final String RENAME_NOTE =
            ". To move a range to another pool and keep its Services' IPs, add that pool"
                    + " to the advertisements, remove the range from its old pool or delete that, and apply this pool within "
                    + ServicePlanner.RANGE_GRACE_PERIOD.toSeconds() + " s."
                    + " See \"Rename or split a pool\" in docs/guides/requesting-ips.md";

    /** The number of Services or node addresses that a warning lists. */
    private static final int MAX_LISTED = 10;

    @Override
    public Decision validate(AdmissionRequest<IPAddressPool.Spec> request) throws UnavailableException {
        if (request.operation() == Operation.DELETE) {
            return new Decision.Allowed(deletionWarnings(request));
        }
        IPAddressPool pool = resource(request.namespace(), request.object().orElseThrow());
        if (request.isSpecUnchanged()) {
            return new Decision.Allowed(List.of());
        }
        if (!request.namespace().equals(namespace)) {
            return new Decision.Denied(Namespaces.denialMessage(pool.describe(), request.namespace(), namespace));
        }
        int entries = pool.getSpec().addresses().size();
        if (entries > MAX_ENTRIES) {
            return new Decision.Denied(
                    pool.describe() + ": spec.addresses has " + entries + " entries; at most " + MAX_ENTRIES
                            + " are allowed, so combine adjacent addresses into ranges such as 192.0.2.10-192.0.2.20");
        }
        return switch (ConfigParser.parse(without(pool, stored.pools()), pool)) {
            case ParsedConfig.Valid valid -> new Decision.Allowed(warnings(request, pool, valid.config()));
            case ParsedConfig.Invalid invalid -> validateInInvalidConfig(pool, invalid.problems());
        };
    }

    private static Decision validateInInvalidConfig(IPAddressPool pool, List<ConfigProblem> problems) {
        List<ConfigProblem> own = ProblemFormatter.of(pool.describe(), problems);
        if (!own.isEmpty()) {
            boolean overlapsAnother = parse(pool).isPresent()
                    && own.stream().anyMatch(problem -> problem.rule() == ConfigProblem.Rule.OVERLAP);
            return new Decision.Denied(ProblemFormatter.message(own) + (overlapsAnother ? RENAME_NOTE : ""));
        }
        List<String> warnings = new ArrayList<>(ConfigWarnings.of(pool));
        warnings.add(pool.describe() + " can assign IPs, but no Service loses an IP until this is corrected: "
                + ProblemFormatter.line(problems.getFirst())
                + (problems.size() == 1 ? "" : "; and " + (problems.size() - 1) + " more"));
        return new Decision.Allowed(warnings);
    }

    private List<String> warnings(AdmissionRequest<IPAddressPool.Spec> request, IPAddressPool pool, Config config)
            throws UnavailableException {
        List<String> warnings = new ArrayList<>(ConfigWarnings.of(pool));
        config.pool(pool.getMetadata().getName())
                .flatMap(this::nodesIn)
                .ifPresent(found -> warnings.add(pool.describe() + found));
        if (request.before().isPresent()) {
            Optional<Pool> before = parse(resource(namespace, request.before().get()));
            Optional<Pool> after = config.pool(pool.getMetadata().getName());
            List<Service> affected = new PoolChangeImpact(before, after).affected(services.get());
            warnings.addAll(moving(
                    pool.describe() + ": this change removes", ServicePlanner.RANGE_GRACE_PERIOD, affected, config));
        }
        return warnings;
    }

    private Optional<String> nodesIn(Pool pool) {
        Map<IpAddress, String> all = nodes.get();
        List<IpAddress> inside =
                all.keySet().stream().filter(pool::contains).sorted().toList();
        if (inside.isEmpty()) {
            return Optional.empty();
        }
        List<String> first = inside.stream()
                .limit(MAX_LISTED)
                .map(address -> address + " of " + all.get(address))
                .toList();
        return Optional.of(" contains node addresses: "
                + Truncation.list(first, inside.size(), ", ")
                + ". They are assigned only on request, or if the pool holds nothing else; remove them from"
                + " spec.addresses");
    }

    private List<String> deletionWarnings(AdmissionRequest<IPAddressPool.Spec> request) {
        if (request.before().isEmpty() || !request.namespace().equals(namespace)) {
            return List.of();
        }
        IPAddressPool pool = resource(namespace, request.before().get());
        List<Service> affected = new PoolChangeImpact(parse(pool), Optional.empty()).affected(services.get());
        if (affected.isEmpty()) {
            return List.of();
        }
        try {
            return switch (ConfigParser.parse(without(pool, stored.pools()), List.of())) {
                case ParsedConfig.Valid valid ->
                    moving(
                            pool.describe() + ": deleting it removes",
                            ServicePlanner.GRACE_PERIOD,
                            affected,
                            valid.config());
                case ParsedConfig.Invalid invalid ->
                    List.of(pool.describe() + ": its Services keep their IPs, which restarted speakers do not"
                            + " announce, until this is corrected: "
                            + ProblemFormatter.line(invalid.problems().getFirst()));
            };
        } catch (UnavailableException e) {
            return List.of(pool.describe()
                    + ": up to "
                    + affected.size()
                    + " Services will lose their IPs; "
                    + e.explanation());
        }
    }

    private List<String> moving(String change, Duration gracePeriod, List<Service> affected, Config config)
            throws UnavailableException {
        if (affected.isEmpty()) {
            return List.of();
        }
        List<LostIps> moving = PoolChangeImpact.find(affected, lbClass, config, namespacesFor(config));
        if (moving.isEmpty()) {
            return List.of();
        }
        List<String> warnings = new ArrayList<>();
        warnings.add(change
                + " IPs from "
                + moving.size()
                + (moving.size() == 1 ? " Service" : " Services")
                + (moving.stream()
                                .flatMap(each -> each.addresses().stream())
                                .allMatch(address -> config.poolOf(address).isEmpty())
                        ? " after " + gracePeriod.toSeconds() + " s, unless another pool contains them by then"
                        : "")
                + "; each Service gets a new IP if one is available, unless it requests the old IP or a deleted pool");
        for (LostIps each : moving.subList(0, Math.min(MAX_LISTED, moving.size()))) {
            warnings.add("Service " + each.service() + " loses "
                    + each.addresses().stream().map(IpAddress::toString).collect(Collectors.joining(", "))
                    + (each.isRequested() ? ", and gets no other until you change its request" : ""));
        }
        if (moving.size() > MAX_LISTED) {
            warnings.add("and " + (moving.size() - MAX_LISTED) + " more Services");
        }
        return warnings;
    }

    private Map<String, Map<String, String>> namespacesFor(Config config) throws UnavailableException {
        return PoolConfiguration.needsNamespaces(config) ? stored.namespaces() : Map.of();
    }

    /** Parses one pool. Returns empty if it is invalid. */
    static Optional<Pool> parse(IPAddressPool pool) {
        return ConfigParser.parse(List.of(), pool) instanceof ParsedConfig.Valid valid
                ? Optional.of(valid.config().pools().getFirst())
                : Optional.empty();
    }

    // The request replaces the pool of the same name. For a CREATE, the API server itself responds with AlreadyExists,
    // which clients rely on.
    private static List<IPAddressPool> without(IPAddressPool pool, List<IPAddressPool> all) {
        return all.stream()
                .filter(other ->
                        !other.getMetadata().getName().equals(pool.getMetadata().getName()))
                .toList();
    }

    private static IPAddressPool resource(String namespace, Item<IPAddressPool.Spec> item) {
        IPAddressPool pool = new IPAddressPool();
        Namespaces.describe(pool, namespace, item);
        item.spec().ifPresent(pool::setSpec);
        return pool;
    }
}
