package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WalFitnessTest {

    private static final Instant SINCE = Instant.parse("2026-12-01T12:00:00Z");
    private static final String TIME = "2026-12-01T12:00:00Z";

    private final ClusterSpec spec = ClusterFiles.orders("pg%d", "10.0.0.%d", "");
    private final Fit fit = Fit.node(1);

    @Test
    void shouldReportHowMuchWalIsRetainedForAnAbsentStandbyAndSinceWhen() {
        assertThat(findings(slot("pgbaton_7_pg3", false, 1470, "extended")))
                .containsExactly(
                        "retains 1470 MB of WAL for pg3, which has been disconnected since "
                                + TIME
                                + "; this can grow until the disk is full (max_slot_wal_keep_size is not set): start it, or remove it from the cluster file");
    }

    @Test
    void shouldExplainHowToDropAnotherSlot() {
        // Given
        fit.set("max_slot_wal_keep_size", "4096");

        // Then
        assertThat(findings(slot("cdc", false, 300, "reserved")))
                .containsExactly(
                        "retains 300 MB of WAL for the replication slot cdc, which has been inactive since "
                                + TIME
                                + "; this can grow to 4096 MB (max_slot_wal_keep_size): if it is no longer needed, select pg_drop_replication_slot('cdc')");
    }

    @Test
    void shouldNotReportAShortAbsenceOrAWriteLoad() {
        assertThat(findings(slot("cdc", false, 256, "reserved"))).isEmpty();
        assertThat(findings(slot("cdc", true, 2048, "reserved"))).isEmpty();
        assertThat(findings(slot("pgbaton_7_pg2", true, 2048, "reserved"))).isEmpty();
    }

    /** Dropping such a slot would mean starting the upgrade again. */
    @Test
    void shouldIgnoreTheSlotsOfAMajorUpgradeUntilTheyRetainMuchWal() {
        assertThat(findings(slot("pgbaton_upgrade_16419", false, 2048, "extended"))).isEmpty();
        assertThat(findings(slot("pgbaton_back_5", false, 2049, "extended")))
                .singleElement()
                .asString()
                .contains("2049 MB of WAL for the major upgrade", "pgbaton major-upgrade status")
                .doesNotContain("pg_drop_replication_slot");
    }

    @Test
    void shouldReportAConnectedConsumerThatConfirmsNothing() {
        assertThat(findings(slot("cdc", true, 2049, "extended")))
                .singleElement()
                .asString()
                .contains("2049 MB", "cdc", "confirms nothing");
    }

    @Test
    void shouldNameTheSettingThatInvalidatedASlot() {
        // Given
        WalRetention.Slot slot =
                new WalRetention.Slot("pgbaton_7_pg2", false, 0, SINCE, "lost", "idle_timeout");

        // Then
        assertThat(findings(new WalRetention(-1, List.of(slot), null)))
                .singleElement()
                .asString()
                .contains("idle_replication_slot_timeout")
                .doesNotContain("max_slot_wal_keep_size");
    }

    @Test
    void shouldReportThatWalAStandbyNeedsIsOrWillSoonBeRemoved() {
        assertThat(findings(slot("pgbaton_7_pg2", false, 0, "lost")))
                .singleElement()
                .asString()
                .contains("WAL that pg2 needs", "--reclone");
        assertThat(findings(slot("pgbaton_7_pg2", false, 10, "unreserved")))
                .singleElement()
                .asString()
                .contains("is about to remove WAL that pg2 needs");
    }

    @Test
    void shouldReportAGrowingWalDirectoryWhateverTheCause() {
        assertThat(findings(new WalRetention(2048L << 20, List.of(), null))).isEmpty();
        assertThat(findings(new WalRetention(2049L << 20, List.of(), null)))
                .singleElement()
                .asString()
                .startsWith("pg_wal holds 2049 MB, far more than max_wal_size");
        assertThat(findings(new WalRetention(2049L << 20, List.of(), SINCE)))
                .singleElement()
                .asString()
                .startsWith(
                        "pg_wal holds 2049 MB, and since "
                                + TIME
                                + " no segment could be archived: fix archive_command");
    }

    private List<String> findings(WalRetention wal) {
        return WalFitness.of(ManagedBy.PGBATON, spec, "pg1", wal, fit.build().settings()).stream()
                .map(ReadinessFinding::text)
                .toList();
    }

    private static WalRetention slot(String name, boolean active, long megabytes, String status) {
        @Nullable Instant idle = active ? null : SINCE;
        return new WalRetention(
                -1,
                List.of(new WalRetention.Slot(name, active, megabytes << 20, idle, status, null)),
                null);
    }
}
