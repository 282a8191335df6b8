package dev.metallbj.controller.diagnosis.problem;

/**
 * The commands in suggested fixes and hints, which the status page offers to copy. Each must work as it is, and
 * {@code SuggestedCommandsIT} runs them all. Pure.
 */
public enum SuggestedCommand {
    // The first argument of these is a namespace.
    CONTROLLER_LOGS("kubectl -n %s logs -l app.kubernetes.io/component=controller --tail=50"),
    POD_LOGS("kubectl -n %s logs %s"),
    PREVIOUS_POD_LOGS("kubectl -n %s logs %s --previous"),
    DESCRIBE_POD("kubectl -n %s describe pod %s"),
    DESCRIBE_DAEMON_SET("kubectl -n %s describe daemonset %s"),
    DESCRIBE_SPEAKER_DAEMON_SETS("kubectl -n %s describe daemonset -l app.kubernetes.io/component=speaker"),
    LIST_SPEAKER_PODS("kubectl -n %s get pods -l app.kubernetes.io/component=speaker -o wide"),
    LIST_DEPLOYMENTS("kubectl -n %s get deployments"),
    LIST_POOLS("kubectl -n %s get ipaddresspools"),
    LIST_SERVICE_STATUSES("kubectl -n %s get servicel2statuses,servicebgpstatuses"),
    LIST_BGP_OBJECTS("kubectl -n %s get bgppeers.metallb.io,bgpadvertisements,bgpsessionstates"),
    LIST_BGP_SESSIONS("kubectl -n %s get bgpsessionstates"),
    ALLOW_PRIVILEGED_PODS("kubectl label namespace %s --overwrite pod-security.kubernetes.io/enforce=privileged"),
    CREATE_ADVERTISEMENT("""
            echo '{"apiVersion":"metallb.io/v1beta1","kind":"L2Advertisement","metadata":{%2$s},\
            "spec":{"ipAddressPools":[%3$s]}}' | kubectl -n %1$s create -f -"""),
    SET_INTERFACE("""
            kubectl -n %s patch l2advertisement.metallb.io %s --type merge -p '{"spec":{"interfaces":[%s]}}'"""),
    EDIT_SERVICE("kubectl -n %s edit service %s"),
    DELETE_ADDRESS_POOL("kubectl -n %s delete addresspool %s"),
    RESTART_SPEAKERS("kubectl -n %s delete pod -l app.kubernetes.io/component=speaker"),

    LIST_NODE_LABELS("kubectl get nodes --show-labels"),
    LIST_ALL_PODS("kubectl get pods -A"),
    LIST_ENDPOINT_SLICES("kubectl get endpointslices -A"),
    DESCRIBE_NODE("kubectl describe node %s"),
    CORDON("kubectl cordon %s"),
    REMOVE_NODE_LABEL("kubectl label node %s %s-"),
    APPLY_MIGRATION_ROLES("kubectl apply -k deploy/migration"),

    PLUGIN_SERVICES("kubectl metallb services -A"),
    PLUGIN_POOLS("kubectl metallb pools"),
    PLUGIN_WHY("kubectl metallb why %s"),
    PLUGIN_TEST("kubectl metallb test %s"),
    PLUGIN_SPREAD("kubectl metallb spread");

    private final String template;

    SuggestedCommand(String template) {
        this.template = template;
    }

    /** Returns the command between backticks. Pass arbitrary text through {@link ShellCommand} first. */
    public String format(String... arguments) {
        return "`" + template.formatted((Object[]) arguments) + "`";
    }
}
