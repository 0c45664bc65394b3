package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReadinessTest {

    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

    private final ClusterSpec spec = ClusterFiles.orders("pg%d", "10.0.0.%d", "");
    private final Map<String, NodeFitness> nodes = new TreeMap<>();
    private final List<ReadinessFinding> tried = new ArrayList<>();

    ReadinessTest() {
        for (int number = 1; number <= 3; number++) {
            put(number, Fit.node(number));
        }
    }

    @Test
    void shouldFindNothingInAHealthyCluster() {
        assertThat(readiness().defects()).isEmpty();
    }

    /** The warning must not block a switchover, because the update needs one. */
    @Test
    void shouldWarnOfAReleaseThatAcknowledgesCommitsWithoutAStandby() {
        // Given
        put(2, Fit.node(2).set("server_version_num", "170004"));
        put(3, Fit.node(3).set("server_version_num", "170005"));

        // When
        Readiness readiness = readiness();

        // Then
        assertThat(readiness.messages())
                .singleElement()
                .asString()
                .startsWith("pg2: runs PostgreSQL 17.4")
                .endsWith("update it to 17.5 or later");
        assertThat(readiness.promotionBlockers("pg2")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "140017, ANY 1 (*), 14.18",
        "150012, pg2, 15.13",
        "160008, pg2, 16.9",
        "170000, pg2, 17.5",
        "140018, pg2,",
        "150013, pg2,",
        "160009, pg2,",
        "180000, pg2,",
        "160008, '',"
    })
    void shouldReportAnOldMinorReleaseOnlyIfCommitsWaitForStandbys(
            String version, String names, @Nullable String fix) {
        // Given
        put(
                1,
                Fit.node(1)
                        .set("server_version_num", version)
                        .set("synchronous_standby_names", names));

        // When
        List<String> reported = Readiness.of(ManagedBy.OTHERS, spec, nodes, tried, NOW).messages();

        // Then
        assertThat(reported)
                .hasSize(fix == null ? 0 : 1)
                .allMatch(text -> text.contains("to " + fix));
    }

    @Test
    void shouldWarnThatSlotsOfAbsentStandbysExpire() {
        // Given
        put(2, Fit.node(2).set("idle_replication_slot_timeout", "3600"));

        // Then
        assertThat(readiness().messages())
                .singleElement()
                .asString()
                .startsWith("pg2: idle_replication_slot_timeout is 1h");
    }

    @Test
    void shouldNameTheStandbysThatTheNextPrimaryWouldReject() {
        // Given
        put(2, Fit.node(2).letting("10.0.0.1", "replication", "all"));

        // When
        Readiness readiness = readiness();

        // Then
        assertThat(readiness.isCritical()).isTrue();
        assertThat(readiness.unmodifiableNodes()).isEmpty();
        assertThat(readiness.promotionBlockers("pg1")).isEmpty();
        assertThat(readiness.promotionBlockers("pg2"))
                .contains(
                        "has no line for replication by r from pg3 (10.0.0.3) in its pg_hba.conf: once it is"
                                + " the primary, a standby there could not stream from it; add the line, and reload");
    }

    /** Only the server itself knows which networks {@code samenet} matches. */
    @Test
    void shouldReportWhenItIsUnknownWhetherStandbysMayConnect() {
        // Given
        put(2, Fit.node(2).letting("samenet", "replication", "postgres"));

        // When
        Readiness readiness = readiness();

        // Then
        assertThat(readiness.defects()).isEmpty();
        assertThat(readiness.unknown()).containsOnlyKeys("pg2");
        assertThat(readiness.unknown().get("pg2"))
                .startsWith(
                        "whether it accepts replication connections by r from pg1 (10.0.0.1), pg3 (10.0.0.3)");
    }

    @Test
    void shouldNameTheNodesThatCouldNotRejoinTheNextPrimary() {
        // Given
        put(2, Fit.node(2).letting("0.0.0.0", "replication", "orders"));

        // Then
        assertThat(readiness().isCritical()).isFalse();
        assertThat(readiness().messages())
                .containsExactly(
                        "pg2: has no line for database postgres by r from pg1 (10.0.0.1), pg3 (10.0.0.3) in its"
                                + " pg_hba.conf: once it is the primary, an old primary could not rejoin with pg_rewind");
    }

    @Test
    void shouldBlockANodeThatRejectsTheStepsOfAFailover() {
        // Given
        tried.add(ReadinessFinding.stuck("pg3", "cannot store a setting"));

        // When
        Readiness readiness = readiness();

        // Then
        assertThat(readiness.isCritical()).isTrue();
        assertThat(readiness.unmodifiableNodes())
                .containsExactly(Map.entry("pg3", "cannot store a setting"));
        assertThat(readiness.messages()).containsExactly("pg3: cannot store a setting");
    }

    @Test
    void shouldReportSharedFindingsOnceAndTheWorstFirst() {
        // Given
        List<String> missing = List.of("grant this to c");
        put(1, Fit.node(1).weak("role app").lacking(missing, List.of()));
        put(2, Fit.node(2).lacking(missing, List.of()));
        put(3, Fit.node(3).lacking(List.of(), List.of("grant that to c")));

        // When
        Readiness readiness = readiness();

        // Then
        String run = "grants are missing; run on the primary, in database postgres: ";
        assertThat(readiness.messages())
                .containsExactly(
                        "pg1, pg2: " + run + "grant this to c",
                        "pg1: a failover can lose commits of role app (synchronous_commit):"
                                + " set it to on for them, or accept the risk of data loss",
                        "pg3: " + run + "grant that to c");
        assertThat(readiness.unmodifiableNodes()).containsOnlyKeys("pg1", "pg2");
    }

    @Test
    void shouldSayWhatIsNotGuaranteedWithoutTheCommitGuard() {
        // Given
        String name = "shared_preload_libraries";
        put(1, Fit.node(1).set(name, "pgaudit"));
        put(2, Fit.node(2).set(name, "", "pgbaton_commit_guard", "configuration file", false));

        // When
        Readiness readiness = readiness();

        // Then
        assertThat(readiness.messages())
                .allMatch(text -> text.contains("can lose canceled commits"))
                .satisfiesExactly(
                        first ->
                                assertThat(first)
                                        .startsWith("pg1:")
                                        .contains("add pgbaton_commit_guard to " + name),
                        second ->
                                assertThat(second)
                                        .startsWith("pg2:")
                                        .endsWith("a restart loads it"));
        assertThat(readiness.isCritical()).isFalse();
    }

    @Test
    void shouldReportASubscriptionThatCanLoseRowsWithItsFix() {
        // Given
        put(1, Fit.node(1).subscribing(new AsynchronousSubscription("\"Feed\"", "orders", false)));

        // When
        Readiness readiness = readiness();

        // Then
        assertThat(readiness.messages())
                .singleElement()
                .asString()
                .endsWith(
                        "in database orders, run: alter subscription \"Feed\" set (synchronous_commit = on)");
        assertThat(readiness.isCritical()).isFalse();
    }

    @Test
    void shouldReportWhatDelaysTheNextFailoverWithoutBlockingIt() {
        // Given
        put(
                1,
                Fit.node(1)
                        .set(
                                "wal_receiver_timeout",
                                "60000",
                                "60000ms",
                                "configuration file",
                                false));
        put(2, Fit.node(2).set("wal_receiver_timeout", "60000"));
        put(3, Fit.node(3).set("recovery_min_apply_delay", "3600000"));

        // When
        Readiness readiness = readiness();

        // Then
        assertThat(readiness.isCritical()).isFalse();
        assertThat(readiness.messages())
                .containsExactly(
                        "pg2: wal_receiver_timeout is 1m: an unresponsive primary is detected late; 3s is recommended",
                        "pg3: recovery_min_apply_delay is 1h, and a failover waits for its replay: set promotable: false");
    }

    @Test
    void shouldReportACertificateBeforeItExpires() {
        // Given
        Instant end = NOW.plus(Duration.ofDays(90));
        put(1, Fit.node(1).certified(end));
        put(2, Fit.node(2).certified(end.minusSeconds(1)));

        // Then
        assertThat(readiness().isCritical()).isFalse();
        assertThat(readiness().messages())
                .containsExactly("pg2: has a TLS certificate that expires on 2027-03-01; renew it");
    }

    @Test
    void shouldReportTheSlotForUnarchivedWalOnlyIfTheArchiverIsFarBehind() {
        // Given
        put(1, Fit.node(1).keeping(archiveSlot(500L << 20)));
        List<String> usual = readiness().messages();

        // When
        put(1, Fit.node(1).keeping(archiveSlot(50L << 30)));

        // Then
        assertThat(usual).noneMatch(text -> text.contains("of WAL"));
        assertThat(readiness().messages())
                .anyMatch(text -> text.contains("for the WAL archive, which is behind"));
    }

    private static WalRetention archiveSlot(long kept) {
        return new WalRetention(
                0,
                List.of(
                        new WalRetention.Slot(
                                "pgbaton_archive", false, kept, null, "reserved", null)),
                null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pgbaton_7_pg3", "pgbaton_delayed_pg3"})
    void shouldNotReportARunningDelayedStandbyAsDown(String slot) {
        // Given
        WalRetention.Slot idle =
                new WalRetention.Slot(slot, false, 500L << 20, null, "reserved", null);
        put(1, Fit.node(1).keeping(new WalRetention(0, List.of(idle), null)));
        List<String> withoutDelay = readiness().messages();

        // When
        put(
                3,
                Fit.node(3)
                        .set("recovery_min_apply_delay", "3600000")
                        .keeping(new WalRetention(0, List.of(), null)));

        // Then
        assertThat(withoutDelay)
                .anyMatch(text -> text.contains("for pg3, which has been disconnected"));
        assertThat(readiness().messages()).noneMatch(text -> text.contains("of WAL"));
    }

    @ParameterizedTest
    @CsvSource({
        "off, on, on, full_page_writes",
        "on, off, off, wal_log_hints",
        "on, on, off, ",
        "on, off, on, "
    })
    void shouldNameTheSettingThatPreventsARewind(
            String pages, String hints, String checksums, @Nullable String setting) {
        // Given
        put(
                2,
                Fit.node(2)
                        .notRewindable()
                        .set("full_page_writes", pages)
                        .set("wal_log_hints", hints)
                        .set("data_checksums", checksums));

        // Then
        assertThat(readiness().messages())
                .hasSize(setting == null ? 0 : 1)
                .allMatch(text -> text.contains("alter system set " + setting + " = 'on'"));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "60000, false"})
    void shouldAdviseAgainstPromotingADelayedStandbyOnlyIfAnotherRemains(
            String otherDelay, boolean advised) {
        // Given
        put(2, Fit.node(2).set("recovery_min_apply_delay", "3600000"));
        put(3, Fit.node(3).set("recovery_min_apply_delay", otherDelay));

        // When
        String advice = readiness().messages().getFirst();

        // Then
        assertThat(advice.contains("promotable: false")).isEqualTo(advised);
    }

    @ParameterizedTest
    @CsvSource({"10000, 0", "10001, 1", "0, 1"})
    void shouldAcceptAReceiverTimeoutOfUpToTenSeconds(String timeout, int findings) {
        // Given
        put(2, Fit.node(2).set("wal_receiver_timeout", timeout));

        // Then
        assertThat(readiness().defects()).hasSize(findings);
    }

    @ParameterizedTest
    @CsvSource({"PGBATON, true", "OTHERS, false"})
    void shouldBlockANodeThatRejectsTheOldPrimaryOnlyIfPgbatonManagesIt(
            ManagedBy manager, boolean blocked) {
        // Given
        put(2, Fit.node(2).letting("10.0.0.3", "replication", "postgres"));

        // When
        Readiness found = Readiness.of(manager, spec, nodes, tried, NOW);

        // Then
        assertThat(found.messages()).singleElement().asString().contains("pg1 (10.0.0.1)");
        assertThat(found.promotionBlockers("pg2").isPresent()).isEqualTo(blocked);
    }

    @Test
    void shouldKeepEverythingFromTwoCombinedResults() {
        // Given
        Readiness first =
                new Readiness(
                        List.of(
                                ReadinessFinding.weak("pg1", "a"),
                                ReadinessFinding.stuck("pg2", "b")),
                        new TreeMap<>(Map.of("pg1", "samenet")));
        Readiness second =
                new Readiness(
                        List.of(ReadinessFinding.stuck("pg2", "c")),
                        new TreeMap<>(Map.of("pg3", "host name")));

        // When
        Readiness both = first.and(second);

        // Then
        assertThat(both.defects())
                .extracting(ReadinessFinding::text)
                .containsExactly("b", "c", "a");
        assertThat(both.unknown()).containsOnlyKeys("pg1", "pg3");
        assertThat(both.unmodifiableNodes()).containsExactly(Map.entry("pg2", "b; c"));
    }

    @Test
    void shouldReportErrorsInTheFilesOfAServerThatPatroniManages() {
        // Given
        ServerSettings settings =
                Fit.node(1).build().settings().withErrors(List.of("a.conf line 3"));

        // When
        List<ReadinessFinding> found =
                Readiness.ofServer(spec, "pg1", settings, WalRetention.UNKNOWN, Headroom.UNLIMITED);

        // Then
        assertThat(found)
                .singleElement()
                .extracting(ReadinessFinding::text)
                .asString()
                .contains("a.conf line 3");
    }

    @Test
    void shouldKeepOnlyTheLastingFindingsOfAnUnreachableNode() {
        // Given
        NodeFitness full =
                Fit.node(2).set("hot_standby", "off").left(new Headroom(0, 0, 0, "orders")).build();

        // When
        nodes.put("pg2", full.asUnreachable());

        // Then
        assertThat(readiness().messages()).singleElement().asString().contains("hot_standby");
    }

    private void put(int number, Fit fit) {
        nodes.put("pg" + number, fit.build());
    }

    private Readiness readiness() {
        return Readiness.of(spec, nodes, tried, NOW);
    }
}
