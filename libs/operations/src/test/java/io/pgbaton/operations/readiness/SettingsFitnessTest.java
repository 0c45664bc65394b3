package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Parameters;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFitnessTest {

    private final ClusterSpec spec = ClusterFiles.orders("pg%d", "10.0.0.%d", "");
    private final Map<String, NodeFitness> nodes = new TreeMap<>();

    SettingsFitnessTest() {
        for (int number = 1; number <= 3; number++) {
            put(number, Fit.node(number));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "recovery_target",
                "recovery_target_lsn",
                "recovery_target_name",
                "recovery_target_time",
                "recovery_target_xid"
            })
    void shouldReportALeftoverRecoveryTarget(String name) {
        // Given
        put(1, Fit.node(1).set(name, "", "2026-01-01", "default", true));

        // Then
        assertThat(found(1))
                .singleElement()
                .satisfies(defect -> {
                    assertThat(defect.weight()).isEqualTo(ReadinessFinding.Weight.WEAK);
                    assertThat(defect.text())
                            .startsWith(name + " is set")
                            .endsWith("alter system set " + name + " = ''");
                });
    }

    @Test
    void shouldReportAStandbyThatWouldNotFollowANewTimeline() {
        // Given
        put(2, Fit.node(2).set("recovery_target_timeline", "current"));

        // Then
        assertThat(found(2))
                .singleElement()
                .extracting(ReadinessFinding::text)
                .asString()
                .contains("would not follow the next primary")
                .endsWith(
                        "alter system set recovery_target_timeline = 'latest', then restart PostgreSQL on that node");
    }

    @Test
    void shouldNotRequireWalKeepSizeOfANodeThatPgbatonRewinds() {
        // Given
        put(1, Fit.node(1).set("wal_keep_size", "0"));

        // Then
        assertThat(found(1)).isEmpty();
    }

    @Property
    void shouldReportNodesWithLowerLimitsThanAPossiblePrimary(
            @ForAll @IntRange(min = 20, max = 40) int first,
            @ForAll @IntRange(min = 20, max = 40) int second,
            @ForAll @IntRange(min = 20, max = 40) int third) {
        // Given
        int[] values = {first, second, third};
        int most = Math.max(first, Math.max(second, third));
        for (String limit : Parameters.LIMITS) {
            for (int i = 0; i < 3; i++) {
                put(i + 1, Fit.node(i + 1).set(limit, String.valueOf(values[i])));
            }

            // Then
            for (int i = 0; i < 3; i++) {
                assertThat(found(i + 1)).hasSize(values[i] < most ? 1 : 0);
            }
        }
    }

    @Test
    void shouldBlockAStandbyThatWasNotRestartedBeforeItsPrimary() {
        // Given
        put(1, Fit.node(1).set("max_connections", "200"));
        put(2, Fit.node(2).set("max_connections", "100", "200", "configuration file", true));

        // Then
        assertThat(found(2))
                .singleElement()
                .isEqualTo(
                        ReadinessFinding.unfit(
                                "pg2",
                                "has stopped replaying WAL: it still runs with max_connections = 100, but the primary has 200; do not resume replay, but restart PostgreSQL on that node"));
    }

    @Test
    void shouldBlockAStandbyWhoseReplayHasStopped() {
        // Given
        put(1, Fit.node(1).set("max_connections", "200"));

        // Then
        assertThat(found(1)).isEmpty();
        assertThat(found(2))
                .singleElement()
                .isEqualTo(
                        ReadinessFinding.unfit(
                                "pg2",
                                "has stopped replaying WAL: max_connections is 100, but pg1 has 200: it could not be a standby of that node; on"
                                        + " that node, as a superuser: alter system set max_connections = '200', then restart PostgreSQL on that node"));
    }

    @ParameterizedTest
    @CsvSource({
        "hot_standby, no",
        "wal_level, replica",
        "max_replication_slots, 1",
        "max_wal_senders, 5"
    })
    void shouldReportSettingsThatPreventReplicationFromANode(String name, String value) {
        // Given
        put(2, Fit.node(2).set(name, value));

        // Then
        assertThat(found(2)).isNotEmpty().allSatisfy(f -> assertThat(f.text()).contains(name));
        assertThat(found(3)).isEmpty();
    }

    @Test
    void shouldNotRequireSpareSlotsOnANodeThatIsNeverPromoted() {
        // Given
        ClusterSpec reporting =
                spec.withNodes(
                        List.of(
                                new ClusterSpec.Node("pg1", "10.0.0.1", 5432, "", 100, true),
                                new ClusterSpec.Node("pg2", "10.0.0.2", 5432, "", 100, false)));
        put(2, Fit.node(2).set("max_replication_slots", "1"));

        // Then
        assertThat(of(reporting, "pg2")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "synchronous_standby_names",
                "primary_conninfo",
                "primary_slot_name",
                "restore_command",
                "default_transaction_read_only"
            })
    void shouldReportThatAFailoverCannotChangeCommandLineSettings(String name) {
        // Given
        put(3, Fit.node(3).set(name, "x", "x", "command line", false));

        // Then
        assertThat(found(3))
                .singleElement()
                .satisfies(defect -> {
                    assertThat(defect.weight()).isEqualTo(ReadinessFinding.Weight.STUCK);
                    assertThat(defect.text())
                            .startsWith(name + " is set on the server's command line");
                });
    }

    @ParameterizedTest
    @CsvSource({"database, on, 1", "user, on, 1", "user, off, 0", "configuration file, on, 0"})
    void shouldReportAReadOnlySettingOnPgbatonsOwnRole(String source, String value, int defects) {
        // Given
        put(1, Fit.node(1).set("default_transaction_read_only", value, value, source, false));

        // Then
        assertThat(found(1)).hasSize(defects);
    }

    @Test
    void shouldDistinguishFilesThatPreventAStartFromFilesThatAreNoLongerRead() {
        // Given
        put(1, Fit.node(1).flawed(true, "a.conf line 3: work_mem: setting could not be applied"));
        put(2, Fit.node(2).flawed(false, "a.conf line 4: syntax error"));

        // Then
        assertThat(found(1))
                .containsExactly(
                        ReadinessFinding.weak(
                                "pg1",
                                "would fail to restart: a.conf line 3: work_mem: setting could not be applied; fix the error, and reload"));
        assertThat(found(2))
                .containsExactly(
                        ReadinessFinding.stuck(
                                "pg2",
                                "can no longer reload its configuration files, and would fail to"
                                        + " start: a.conf line 4: syntax error; fix the error, and reload"));
    }

    @Test
    void shouldNameSettingsPendingARestartUnlessAlreadyReported() {
        // Given
        put(
                2,
                Fit.node(2)
                        .set("shared_buffers", "1", "2", "configuration file", true)
                        .set("max_connections", "100", "50", "configuration file", true));

        // Then
        assertThat(found(2))
                .extracting(ReadinessFinding::text)
                .hasSize(2)
                .last()
                .isEqualTo(
                        "shared_buffers: changed, but pending a restart; raise its limits to the primary's before restarting it");
    }

    @Test
    void shouldAdviseRestartingThePrimaryFirstIfALimitIsLowered() {
        // Given
        for (int number = 1; number <= 3; number++) {
            put(
                    number,
                    Fit.node(number)
                            .set("max_connections", "100", "50", "configuration file", true));
        }

        // Then
        assertThat(Stream.of(1, 2, 3).flatMap(number -> found(number).stream()))
                .hasSize(3)
                .allSatisfy(defect ->
                        assertThat(defect.text())
                                .contains(
                                        "to lower max_connections, restart the primary pg1 first"));
    }

    @Test
    void shouldAdviseARestartOnlyWithoutErrorsInTheFiles() {
        // Given
        put(2, Fit.node(2).set("shared_buffers", "1", "2", "configuration file", true));
        put(
                3,
                Fit.node(3)
                        .set("shared_buffers", "1", "2", "configuration file", true)
                        .flawed(true, "a.conf line 3: wrong"));

        // Then
        assertThat(found(2).getLast().text()).endsWith("restart PostgreSQL on that node");
        assertThat(found(3).getLast().text())
                .endsWith("fix the errors in its configuration files before restarting it");
    }

    @ParameterizedTest
    @CsvSource({
        "database, database postgres",
        "database user, role c in database postgres",
        "global, role all",
        "user, role c"
    })
    void shouldResetAReadOnlySettingWhereItWasSet(String source, String target) {
        // Given
        put(1, Fit.node(1).set("default_transaction_read_only", "on", "on", source, false));

        // Then
        assertThat(found(1).getFirst().text())
                .contains("alter " + target + " reset default_transaction_read_only");
    }

    @ParameterizedTest
    @CsvSource({"PGBATON, 5, 1", "PGBATON, 6, 0", "OTHERS, 3, 1", "OTHERS, 4, 0"})
    void shouldRequireTwoWalSendersForEachStandbyAndTwoForTheDecider(
            ManagedBy manager, String senders, int findings) {
        // Given
        for (int number = 1; number <= 3; number++) {
            put(number, Fit.node(number).set("max_wal_senders", senders));
        }

        // Then
        assertThat(of(manager, spec, "pg1")).hasSize(findings);
    }

    @ParameterizedTest
    @CsvSource({
        "PGBATON, pgbaton_pg2, 2, 0",
        "PGBATON, pgbaton_pg2, 1, 1",
        "PGBATON, debezium, 2, 1",
        "PGBATON, debezium, 3, 0",
        "OTHERS, pg2, 2, 0",
        "OTHERS, debezium, 2, 1"
    })
    void shouldRequireASlotForEachStandbyAndEachOtherConsumer(
            ManagedBy manager, String existing, String slots, int findings) {
        // Given
        WalRetention.Slot slot = new WalRetention.Slot(existing, true, 0, null, "reserved", null);
        put(
                1,
                Fit.node(1)
                        .set("max_replication_slots", slots)
                        .keeping(new WalRetention(0, List.of(slot), null)));

        // Then
        assertThat(of(manager, spec, "pg1")).hasSize(findings);
    }

    @Test
    void shouldCompareLimitsWithThePrimaryEvenIfItIsNotPromotable() {
        // Given
        ClusterSpec declared =
                spec.withNodes(
                        List.of(
                                new ClusterSpec.Node("pg1", "10.0.0.1", 5432, "", 100, false),
                                new ClusterSpec.Node("pg2", "10.0.0.2", 5432, "", 100, true),
                                new ClusterSpec.Node("pg3", "10.0.0.3", 5432, "", 100, false)));
        put(3, Fit.node(3).set("max_connections", "300"));
        List<ReadinessFinding> besideAStandby = of(declared, "pg2");

        // When
        put(1, Fit.node(1).set("max_connections", "200"));

        // Then
        assertThat(besideAStandby).isEmpty();
        assertThat(of(declared, "pg2").getFirst().text()).contains("pg1 has 200");
    }

    @ParameterizedTest
    @CsvSource({"PGBATON, true", "OTHERS, false"})
    void shouldMentionAHoldOnlyIfPgbatonManagesTheCluster(ManagedBy manager, boolean mentioned) {
        // Given
        put(1, Fit.node(1).set("max_connections", "200", "100", "configuration file", true));

        // When
        String advice = of(manager, spec, "pg1").getFirst().text();

        // Then
        assertThat(advice.contains("pgbaton hold")).isEqualTo(mentioned);
    }

    private void put(int number, Fit fit) {
        nodes.put("pg" + number, fit.build());
    }

    private List<ReadinessFinding> found(int number) {
        return of(spec, "pg" + number);
    }

    private List<ReadinessFinding> of(ClusterSpec declared, String node) {
        return of(ManagedBy.PGBATON, declared, node);
    }

    private List<ReadinessFinding> of(ManagedBy manager, ClusterSpec declared, String node) {
        return SettingsFitness.of(
                manager, declared, nodes, node, Objects.requireNonNull(nodes.get(node)));
    }
}
