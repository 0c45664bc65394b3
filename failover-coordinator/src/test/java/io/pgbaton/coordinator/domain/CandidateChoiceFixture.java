package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.WalPosition;
import java.util.List;

/** Creates revoked standbys for tests of the candidate choice. */
final class CandidateChoiceFixture {

    private CandidateChoiceFixture() {}

    static WalPosition position(long epoch, int timeline, long end) {
        return new WalPosition(
                new Marker(new Epoch(epoch), "pg1", new Lsn(1)),
                new TimelineHistory(timeline, List.of()),
                new Lsn(end));
    }

    static Revoked revoked(
            String node, WalPosition position, String system, int version, boolean delayed) {
        return new Revoked(
                node,
                position,
                new Lsn(position.end().bytes() - 10),
                null,
                system,
                version,
                delayed,
                List.of());
    }
}
