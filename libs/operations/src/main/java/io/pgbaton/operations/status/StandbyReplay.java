package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.events.NodeState;

/** Derives a standby's replay progress from the WAL positions that it reports. Performs no I/O. */
public final class StandbyReplay {

    private StandbyReplay() {}

    /**
     * Returns whether the standby may have WAL that it has not replayed yet. PostgreSQL starts no
     * walreceiver until that WAL is used up. A standby that has not streamed since its start
     * reports no received position.
     */
    public static boolean hasLocalWal(NodeState state) {
        String received = state.receiveLsn();
        String replayed = state.replayLsn();
        return state.inRecovery()
                && replayed != null
                && (received == null || !Lsn.parse(replayed).atLeast(Lsn.parse(received)));
    }
}
