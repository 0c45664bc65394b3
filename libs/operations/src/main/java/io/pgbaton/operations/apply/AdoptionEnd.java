package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Refusal;

/** The outcome of waiting for a cluster's adoption. */
public sealed interface AdoptionEnd {

    /** The cluster was adopted, and pgbaton now manages it. */
    record Adopted(Topology topology) implements AdoptionEnd {}

    /**
     * The adoption was refused. Nothing was changed on the nodes, and the adoption is retried
     * automatically.
     */
    record Refused(Refusal refusal) implements AdoptionEnd {}

    /**
     * The cluster has been neither adopted nor refused yet.
     *
     * @param decided whether a failover-coordinator is the cluster's decider
     */
    record Open(boolean decided) implements AdoptionEnd {}
}
