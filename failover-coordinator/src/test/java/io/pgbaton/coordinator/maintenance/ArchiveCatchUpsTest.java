package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.events.NodeState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ArchiveCatchUpsTest {

    private long nanos;
    private final ArchiveCatchUps catchUps = new ArchiveCatchUps(() -> nanos);

    @Test
    void shouldEndTheAccessOnceEachTimeTheStandbyBeginsToStream() {
        assertThat(due("0/1", false, true)).isEqualTo(ArchiveCatchUps.End.STREAMING);
        catchUps.markEnded("pg2", ArchiveCatchUps.End.STREAMING);
        assertThat(due("0/1", false, true)).isNull();
        assertThat(due("0/1", false, false)).isNull();
        assertThat(due("0/1", false, true)).isEqualTo(ArchiveCatchUps.End.STREAMING);
    }

    @Test
    void shouldGiveUpOnlyWhenReplayHasStalled() {
        assertThat(due("0/1", false, false)).isNull();
        assertThat(due("0/2", false, false)).isNull();
        assertThat(due("0/2", false, false)).isEqualTo(ArchiveCatchUps.End.STALLED);
    }

    @Test
    void shouldNotGiveUpOnAPausedStandby() {
        assertThat(due("0/1", true, false)).isNull();
        assertThat(due("0/1", true, false)).isNull();
    }

    private ArchiveCatchUps.@Nullable End due(String replayed, boolean paused, boolean following) {
        nanos += ArchiveCatchUps.STALL.toNanos();
        NodeState state =
                new NodeState(
                        true, 1, null, null, replayed, paused, false, "", null, "7000", 170011,
                        List.of(), null, List.of(), Map.of(), null, null, null, null, null);
        return catchUps.due("pg2", Epoch.FIRST, state, following);
    }
}
