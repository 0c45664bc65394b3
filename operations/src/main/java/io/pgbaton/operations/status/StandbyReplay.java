package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.events.NodeState;

/** What a standby's reported positions show about its replay. Pure. */
public final class StandbyReplay {

    private StandbyReplay() {}

    /**
     * Whether it may have WAL that it has not replayed yet. Until that is used up, PostgreSQL
     * starts no walreceiver. A standby that has not streamed since its start reports no received
     * position.
     */
    public static boolean hasLocalWal(NodeState state) {
        String received = state.receiveLsn();
        String replayed = state.replayLsn();
        return state.inRecovery()
                && replayed != null
                && (received == null || !Lsn.parse(replayed).atLeast(Lsn.parse(received)));
    }
}
