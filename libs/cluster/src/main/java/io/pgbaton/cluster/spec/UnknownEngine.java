package io.pgbaton.cluster.spec;

/**
 * Thrown when a stored cluster uses an engine that only a later version of pgbaton supports. This
 * version does not manage such a cluster.
 */
public final class UnknownEngine extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnknownEngine(String cluster, String engine) {
        super(
                "cluster %s uses the engine %s, which this version of pgbaton does not support, so it does not manage the cluster"
                        .formatted(cluster, ScalarReader.abbreviate(engine)));
    }
}
