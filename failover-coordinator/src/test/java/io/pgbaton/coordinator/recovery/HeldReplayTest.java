package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.coordinator.domain.HeldStandbyWal;
import io.pgbaton.coordinator.domain.Lineage;
import io.pgbaton.coordinator.domain.WalHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the revocation and repointing of r3 while an operator has paused its replay. */
class HeldReplayTest {

    private static final String RESUME = ReplayMode.RESUME;

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final RecordingDialer dialer = new RecordingDialer(fixture.nodes, fixture.store);
    private final NodeAccess access =
            fixture.context(dialer).access(new Promise(new Epoch(2), fixture.journalStore.token()));

    @BeforeEach
    void pausedByAnOperator() {
        fixture.r3.files.put("primary_conninfo", "host=r1.invalid");
        fixture.r3.paused = true;
    }

    @Test
    void I4_shouldNeitherCountNorResumeItWhileTheOthersAreEnough() {
        // When: the second call simulates a successor that repeats the revocation
        Set<String> first = revoke(1);
        Set<String> second = revoke(1);

        // Then
        assertThat(List.of(first, second)).containsOnly(Set.of("r2"));
        assertThat(dialer.sentTo("r3")).doesNotContain(RESUME);
        assertThat(fixture.r3.files).containsEntry("primary_conninfo", "");
    }

    @Test
    void I3_shouldResumeAndRevokeAVoterThatIsNeeded() {
        // When
        Set<String> revoked = revoke(2);

        // Then
        assertThat(revoked).containsExactly("r2", "r3");
        assertThat(dialer.sentTo("r3"))
                .containsSubsequence(RESUME, "select pg_wal_replay_pause()", RESUME);
    }

    @Test
    void shouldRepointItAndLeaveItPaused() throws Exception {
        // When
        NotRepointed objection = followers("0/3000000").revokeAndRepoint("r3");

        // Then
        assertThat(objection).isNull();
        assertThat(fixture.r3.paused).isTrue();
        assertThat(fixture.r3.files.get("primary_conninfo")).contains("r2.invalid");
    }

    @Test
    void I13_shouldNeitherRepointNorMarkItDivergedWithUnreplayedWalPastTheFork() throws Exception {
        // Given
        fixture.r3.received = "0/3000078";
        List<HeldStandby> found = new ArrayList<>();

        // When
        NotRepointed objection = followers("0/3000000").revokeAndRepoint("r3", found::add);

        // Then
        assertThat(objection).isNotNull().matches(why -> !why.diverged());
        assertThat(found)
                .containsExactly(
                        new HeldStandby(
                                HeldStandbyWal.Replayed.ON_LINE,
                                HeldStandbyWal.End.PAST_FORK,
                                true,
                                false));
        assertThat(fixture.r3.paused).isTrue();
        assertThat(fixture.r3.files).containsEntry("primary_conninfo", "");
    }

    @Test
    void I13_shouldMarkItDivergedOnceItHasReplayedPastTheFork() throws Exception {
        assertThat(followers("0/2800000").revokeAndRepoint("r3"))
                .isNotNull()
                .matches(NotRepointed::diverged);
    }

    private Set<String> revoke(int needed) {
        try (ParallelRevocation revocation = new ParallelRevocation()) {
            revocation.open(access, List.of("r2", "r3"));
            revocation.revokeAll(Duration.ofMinutes(1), nodes -> nodes.size() >= needed);
            return new TreeSet<>(revocation.revoked().keySet());
        }
    }

    /**
     * Returns the {@link Followers} of the new primary r2, which left timeline 1 at the given fork.
     */
    private Followers followers(String fork) {
        dialer.instead(s ->
                s.is("r3", "as receiving")
                        ? new Rows(List.of("receiving"), List.of(List.of("f")))
                        : null);
        WalHistory history =
                new WalHistory(
                        List.of(new Marker(Epoch.FIRST, "r1", Lsn.parse("0/2000000"))),
                        new TimelineHistory(
                                2, List.of(new TimelineHistory.Switch(1, Lsn.parse(fork)))),
                        Lsn.parse(fork));
        QuorumRule rule = new QuorumRule(new Epoch(2), "r2", new TreeSet<>(List.of("r1")), 1);
        return new Followers(access, rule, Lineage.of(history), Map.of());
    }
}
