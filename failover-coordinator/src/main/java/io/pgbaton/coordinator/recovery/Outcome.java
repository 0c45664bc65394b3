package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.Veto;
import java.util.Map;

/** The result of one run of a recovery. */
public sealed interface Outcome {

    /** The epoch is sealed, and the pools will route to its primary. */
    record Sealed(Topology topology) implements Outcome {}

    /** The recovery was refused, and nothing was changed. */
    record Refused(Veto veto, Map<String, String> nodes) implements Outcome {}

    /** A switchover was aborted or rolled back, and the old primary accepts writes. */
    record RolledBack(String why) implements Outcome {}

    /**
     * The recovery has made changes but cannot complete now. Its journal stays open and is retried
     * (I14).
     */
    record Open(Veto veto, String reason, Map<String, String> nodes) implements Outcome {}
}
