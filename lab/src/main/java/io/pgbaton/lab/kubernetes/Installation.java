package io.pgbaton.lab.kubernetes;

/**
 * One way to install pgbaton and a cluster named orders. The nodes must have the images from {@code
 * ./pgbaton images}, and the working directory must be the lab module's.
 */
interface Installation {

    /** Returns kubectl for the namespace of the PostgreSQL pods. */
    Kubectl kubectl();

    /** Installs everything, waits until its pods are ready, and creates the {@link Clients}. */
    void deploy();

    /** Waits until all pods are ready. */
    void awaitPods();

    /** Runs the pgbaton command for the cluster, as its users do. */
    String pgbaton(String... command);

    /**
     * Acknowledges the last failover, which would block the next, and waits until no alert fires.
     */
    default void awaitHealthy() {
        Kubectl.await(
                "a healthy cluster",
                () -> {
                    pgbaton("release", "--ack");
                    pgbaton("status", "--wait", "1m");
                    return true;
                });
    }

    /** Deletes the cluster's namespace. Its pods are not given time for a switchover. */
    void remove();
}
