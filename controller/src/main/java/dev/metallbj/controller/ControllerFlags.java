package dev.metallbj.controller;

import dev.metallbj.controller.leader.state.LeaseSettings;
import dev.metallbj.runtime.cli.Arguments;
import dev.metallbj.runtime.cli.CommandLine;
import dev.metallbj.runtime.cli.CommonFlags;
import dev.metallbj.runtime.cli.Flag;
import dev.metallbj.runtime.cli.IgnoredFlag;
import dev.metallbj.runtime.cli.UsageException;
import dev.metallbj.runtime.cli.ValueType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The flags that only the controller has. */
final class ControllerFlags {

    /** The values of {@code --webhook-mode}. */
    enum WebhookMode {
        /** Assign IPs and serve the webhooks. */
        ENABLED,
        /** Only assign IPs. */
        DISABLED,
        /** Only serve the webhooks. */
        ONLYWEBHOOK
    }

    static final Flag<String> ML_SECRET_NAME = Flag.of(
                    "ml-secret-name",
                    ValueType.text("NAME"),
                    "",
                    "Name of the Secret that holds the speakers' gossip key. The controller creates it if"
                            + " it does not exist. If empty, no Secret is created.")
            .orElseFrom("METALLB_ML_SECRET_NAME");
    static final Flag<String> DEPLOYMENT = Flag.of(
                    "deployment",
                    ValueType.text("NAME"),
                    "",
                    "Name of this controller's Deployment, whose Pods do not count as conflicting controllers.")
            .orElseFrom("METALLB_DEPLOYMENT");
    static final Flag<WebhookMode> WEBHOOK_MODE = Flag.of(
            "webhook-mode",
            ValueType.oneOf(WebhookMode.class),
            WebhookMode.ENABLED,
            "Whether to run the validating webhook for pools and advertisements. With onlywebhook, the"
                    + " controller runs only the webhook and assigns no IPs.");
    static final Flag<Boolean> DISABLE_CERT_ROTATION = Flag.of(
            "disable-cert-rotation",
            ValueType.bool(),
            false,
            "Use the webhook certificate in --cert-dir instead of creating and renewing one automatically.");
    static final Flag<String> CERT_DIR = Flag.of(
            "cert-dir",
            ValueType.text("DIR"),
            "/tmp/k8s-webhook-server/serving-certs",
            "Directory that contains the webhook certificate. Used only with --disable-cert-rotation.");
    static final Flag<String> CERT_SERVICE_NAME = Flag.of(
            "cert-service-name",
            ValueType.text("NAME"),
            "metallb-webhook-service",
            "Name of the Service through which the API server calls the webhook.");
    static final Flag<String> WEBHOOK_SECRET = Flag.of(
            "webhook-secret",
            ValueType.text("NAME"),
            "metallb-webhook-cert",
            "Name of the Secret that stores the webhook certificate.");

    static final Flag<Integer> WEBHOOK_PORT = Flag.of(
            "webhook-port",
            ValueType.port(),
            9443,
            "HTTPS port of the webhook server. 0 selects a free port, for tests.");

    static final Flag<Integer> STATUS_PAGE_PORT = Flag.of(
            "status-page-port",
            ValueType.port(),
            7480,
            "Loopback port of the status page, for use with kubectl port-forward. 0 disables the page, as"
                    + " does --webhook-mode=onlywebhook.");

    static final Flag<String> OBJECTS_CONFIGMAP = Flag.of(
            "objects-configmap",
            ValueType.text("NAME"),
            "",
            "Name of the ConfigMap that holds the pools and advertisements from the chart values, for the"
                    + " controller to apply. If empty, none are applied.");

    static final Flag<List<String>> PROCESSORS = Flag.of(
                    "processors",
                    ValueType.list("NAMES"),
                    List.of(),
                    "CPU architectures that the speaker image supports, as values of the"
                            + " kubernetes.io/arch label. Other Nodes get a Warning Event. If empty, all are"
                            + " assumed to be supported.")
            .orElseFrom("METALLB_PROCESSORS");

    static final Flag<Boolean> ANNOTATION_COPIES = Flag.of(
            "annotation-copies",
            ValueType.bool(),
            true,
            "Copy each Service's home node and address history from its status into the annotations metallb.io/home"
                    + " and metallb.io/address-history. Set to false if Terraform or an admission policy manages"
                    + " Service annotations.");

    static final Flag<Duration> LEASE_DURATION = Flag.of(
            "lease-duration",
            ValueType.duration(),
            LeaseSettings.DEFAULT.duration(),
            "How long standby replicas wait before they replace a leader that has stopped renewing its Lease.");
    static final Flag<Duration> LEASE_RENEW_DEADLINE = Flag.of(
            "lease-renew-deadline",
            ValueType.duration(),
            LeaseSettings.DEFAULT.renewDeadline(),
            "How long the leader continues to write while it cannot renew its Lease.");
    static final Flag<Duration> LEASE_RETRY_PERIOD = Flag.of(
            "lease-retry-period",
            ValueType.duration(),
            LeaseSettings.DEFAULT.retryPeriod(),
            "Interval between Lease renewals.");

    private ControllerFlags() {}

    /** Returns the Lease settings, or throws {@link UsageException} if the durations are inconsistent. */
    static LeaseSettings leaseSettings(Arguments arguments) throws UsageException {
        Duration duration = arguments.get(LEASE_DURATION);
        Duration deadline = arguments.get(LEASE_RENEW_DEADLINE);
        Duration retry = arguments.get(LEASE_RETRY_PERIOD);
        if (!LeaseSettings.fit(duration, deadline, retry)) {
            throw new UsageException("--lease-duration="
                    + print(LEASE_DURATION, duration)
                    + " --lease-renew-deadline="
                    + print(LEASE_RENEW_DEADLINE, deadline)
                    + " --lease-retry-period="
                    + print(LEASE_RETRY_PERIOD, retry)
                    + " are inconsistent: duration > deadline > period > 0 must hold with gaps of at least"
                    + " 100ms, and the duration must not exceed "
                    + print(LEASE_DURATION, LeaseSettings.MAX_DURATION)
                    + "; for example, use 15s, 10s and 2s");
        }
        return new LeaseSettings(duration, deadline, retry);
    }

    private static String print(Flag<Duration> flag, Duration value) {
        return flag.type().printer().apply(value);
    }

    /** Returns the controller's command line, including the common flags. */
    static CommandLine commandLine() {
        List<Flag<?>> flags = new ArrayList<>(CommonFlags.ALL);
        flags.addAll(List.of(
                ML_SECRET_NAME,
                DEPLOYMENT,
                WEBHOOK_MODE,
                WEBHOOK_PORT,
                DISABLE_CERT_ROTATION,
                CERT_DIR,
                CERT_SERVICE_NAME,
                WEBHOOK_SECRET,
                STATUS_PAGE_PORT,
                OBJECTS_CONFIGMAP,
                ANNOTATION_COPIES,
                PROCESSORS,
                LEASE_DURATION,
                LEASE_RENEW_DEADLINE,
                LEASE_RETRY_PERIOD));
        List<IgnoredFlag> ignored = new ArrayList<>(CommonFlags.IGNORED);
        ignored.add(new IgnoredFlag("host", false, "the controller listens on all addresses of its Pod"));
        return new CommandLine(
                "metallb-controller",
                "Assigns addresses from IPAddressPools to Services of type LoadBalancer.",
                flags,
                ignored);
    }
}
