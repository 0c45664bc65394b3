package io.pgbaton.operations.readiness;

/**
 * A problem that should be fixed before the next failover or switchover.
 *
 * @param node the affected node's name, or {@link #CLUSTER}
 * @param text a message that says what is wrong and what to do
 */
public record ReadinessFinding(String node, Weight weight, String text) {

    /** The node name used for a problem that concerns the whole cluster. */
    public static final String CLUSTER = "";

    /** The severity of a problem, in terms of its effect on the next failover or switchover. */
    public enum Weight {
        /** A failover is not affected, but clients are affected now. */
        URGENT,
        /** pgbaton cannot change the node, so it can be neither demoted nor promoted. */
        STUCK,
        /** The node must not be promoted. */
        UNFIT,
        /** A failover would succeed, but leave the cluster in a worse state. */
        WEAK
    }

    public static ReadinessFinding urgent(String node, String text) {
        return new ReadinessFinding(node, Weight.URGENT, text);
    }

    public static ReadinessFinding stuck(String node, String text) {
        return new ReadinessFinding(node, Weight.STUCK, text);
    }

    public static ReadinessFinding unfit(String node, String text) {
        return new ReadinessFinding(node, Weight.UNFIT, text);
    }

    public static ReadinessFinding weak(String node, String text) {
        return new ReadinessFinding(node, Weight.WEAK, text);
    }

    /** Returns whether this problem blocks a switchover to or from the node. */
    boolean blocksSwitchover() {
        return weight == Weight.STUCK || weight == Weight.UNFIT;
    }
}
