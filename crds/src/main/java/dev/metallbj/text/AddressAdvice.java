package dev.metallbj.text;

/** Suggested fixes that concern a pool's addresses. The controller and the speakers give the same advice. */
public final class AddressAdvice {
    /** States what happens to a Service when its IP is removed from the pool. */
    public static final String REASSIGNMENT = "A Service whose IP you remove gets another one if one is free. If it"
            + " requests the IP (metallb.io/loadBalancerIPs or spec.loadBalancerIP), change the request first, or it"
            + " stays pending";

    /** States the condition of a fix that lets requests arrive through a router. */
    public static final String RETURN_PATH = "Replies to clients in the nodes' own subnet bypass the router. If it is a"
            + " stateful firewall, those clients connect but get no data; give them IPs from their own subnet instead";

    /** States the precondition of setting {@code all.rp_filter} to 0. Linux uses the higher of it and an interface's. */
    public static final String BEFORE_LOWERING_ALL =
            "First copy the value of all to default and to each other interface"
                    + " with a lower rp_filter, or one may become strict and drop another pool's packets";

    private AddressAdvice() {}

    /**
     * Returns the fix for a pool's IP that a host also has, starting in lowercase. No component knows what the host
     * uses the IP for, so the fix changes the pool first.
     *
     * @param host such as {@code that node}
     */
    public static String usedBy(String host) {
        return "remove the IP from the pool. " + REASSIGNMENT + ". Remove the IP from " + host
                + " instead only if nothing needs it there: it may be the control plane's floating IP (kube-vip,"
                + " keepalived, Talos)";
    }
}
