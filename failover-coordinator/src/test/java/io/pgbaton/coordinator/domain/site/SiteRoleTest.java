package io.pgbaton.coordinator.domain.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.domain.site.SiteReport.Role;
import io.pgbaton.coordinator.domain.SiteViewBuilder;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteRoleTest {
    private static final Topology AT_A = SiteViewBuilder.topology(5, "pg1", "pg2");
    private static final SiteRecord WITNESSED = SiteRecord.NONE.witnessedBy(Map.of("pg2", "100.5"));
    private static final SiteRecord REBOOTED = SiteRecord.NONE.witnessedBy(Map.of("pg2", "1.5"));

    private final SiteViewBuilder a = new SiteViewBuilder("a", "").standby("pg2", 5, "pg1", 0);
    private final SiteViewBuilder b = new SiteViewBuilder("b", "").standby("pg4", 5, "pg1", 0);

    @Test
    void shouldStayActiveWithoutContactToTheOtherSiteWhileAWitnessRuns() {
        assertThat(role(a.unasked("pg4"), null, WITNESSED)).isEqualTo(Role.SERVES);
    }

    @Test
    void I15_shouldWaitAfterAnOutageUntilTheOtherSiteWasQueried() {
        assertThat(role(a, null, REBOOTED)).isEqualTo(Role.WAITS);
        assertThat(role(a.standby("pg4", 5, "pg1", 0), null, REBOOTED)).isEqualTo(Role.SERVES);
        assertThat(role(a.unasked("pg5"), null, REBOOTED)).isEqualTo(Role.WAITS);
        assertThat(role(new SiteViewBuilder("a", ", afterOutage: serve"), null, REBOOTED))
                .isEqualTo(Role.SERVES);
    }

    @Test
    void I15_shouldRememberThatItWasReplacedEvenIfTheLinkFailsAgain() {
        assertThat(role(a, null, WITNESSED.replaced(new Epoch(1000)))).isEqualTo(Role.REPLACED);
        assertThat(role(a.primary("pg4", 1000), null, WITNESSED)).isEqualTo(Role.REPLACED);
        assertThat(new SiteRole(a.now(), null, null, Epoch.NONE, null).role())
                .isEqualTo(Role.REPLACED);
    }

    @Test
    void I15_shouldBeHandingOverFromTheGivingStepUntilTheKeptStep() {
        // Given
        Journal giving = journal(6, Journal.GIVING);

        // When, Then
        assertThat(role(a, giving, WITNESSED)).isEqualTo(Role.GIVES);
        assertThat(
                        role(
                                a,
                                giving.withStep(
                                        new Journal.Step(
                                                Journal.KEPT, SiteViewBuilder.NOON, 0, null)),
                                WITNESSED))
                .isEqualTo(Role.SERVES);
    }

    @Test
    void shouldRemainTheStandbySiteUntilItsJournalRecordsTheTakeover() {
        // Given
        Journal awaiting = journal(1000, Journal.AWAITING);
        SiteRecord witnessed = b.now().withStartTimes(SiteRecord.NONE);

        // When, Then
        assertThat(role(b, null, witnessed)).isEqualTo(Role.FOLLOWS);
        assertThat(role(b.standby("pg5", 1000, "pg1", 0), awaiting, witnessed))
                .isEqualTo(Role.FOLLOWS);
        assertThat(
                        role(
                                b,
                                awaiting.withStep(
                                        new Journal.Step(
                                                Journal.TAKING, SiteViewBuilder.NOON, 0, null)),
                                witnessed))
                .isEqualTo(Role.SERVES);
    }

    /**
     * A site that became the standby site because of an outdated etcd would fence its own primary.
     */
    @Test
    void shouldNotBecomeTheStandbySiteBecauseOfAnOutdatedEtcd() {
        assertThat(role(b.primary("pg4", 1000), null, SiteRecord.NONE)).isEqualTo(Role.SERVES);
    }

    @ParameterizedTest
    @CsvSource({
        "b, 5, 5, true",
        "b, 5, 1000, true",
        "b, 5, 6, false",
        "b, 5, 7, false",
        "b, 5, 2000, false",
        "b, 6, 5, false",
        "a, 5, 5, false"
    })
    void I15_shouldTakeTheBatonOnlyIfTheOtherSiteDidNotKeepIt(
            String site, long followed, long promised, boolean taken) {
        assertThat(
                        new Baton(new Epoch(6), site)
                                .canBeTaken(
                                        b.now().sites(),
                                        new Epoch(followed),
                                        new Promise(new Epoch(promised), 1)))
                .isEqualTo(taken);
    }

    private static Journal journal(long epoch, String step) {
        return Journal.begin(
                        new Epoch(epoch),
                        1,
                        Journal.Kind.SWITCHOVER,
                        "pg1",
                        "a test",
                        SiteViewBuilder.NOON)
                .withPhase(RecoveryPhase.REVOKING)
                .withStep(new Journal.Step(step, SiteViewBuilder.NOON, 0, null));
    }

    private static Role role(SiteViewBuilder snapshots, @Nullable Journal open, SiteRecord record) {
        return new SiteRole(
                        snapshots.now(),
                        AT_A,
                        open,
                        open == null ? AT_A.epoch() : open.epoch(),
                        record)
                .role();
    }
}
