package io.pgbaton.lab.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.ControlQuery;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code spec.parameters} on real servers. */
@Tag("long-maintenance")
class ParametersIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension static final SharedLab CLUSTER = new SharedLab();

    private final Lab lab = CLUSTER.lab();

    @AfterEach
    void removeParameters() {
        if (CLUSTER.etcd().get(Key.hold(LabClusterFile.CLUSTER)).isPresent()) {
            cli("release");
        }
        LabAdoption.reapply(lab, yaml -> yaml);
        Health.await(lab);
        cli("restart");
        await().atMost(TIMEOUT)
                .until(() -> CLUSTER.etcd().get(Key.parameters(LabClusterFile.CLUSTER)).isEmpty());
    }

    @Test
    void shouldSetParametersOnEveryNodeCorrectDriftAndResetRemovedOnes() {
        // When
        declare("work_mem: 9MB, log_timezone: Asia/Tokyo, log_line_prefix: \"%m it's \\\\ ü; \"");

        // Then
        awaitEverywhere("work_mem", "9MB");
        awaitEverywhere("log_timezone", "Asia/Tokyo");
        awaitEverywhere("log_line_prefix", "%m it's \\ ü; ");

        // When: a value is changed by hand during a hold
        cli("hold", "--reason", "tuning");
        String standby = standby();
        lab.node(standby)
                .asSuperuser("alter system set work_mem = '1MB';\nselect pg_reload_conf();\n");

        // Then
        awaitStatus("drift on " + standby + ": work_mem differs");

        // When
        cli("release");
        declare("work_mem: 9MB");

        // Then
        awaitEverywhere("work_mem", "9MB");
        awaitEverywhere("log_timezone", "UTC");
    }

    @Test
    void shouldRefuseWhatIsInvalidOrNotGrantedAndSetTheRest() {
        // When
        String refusal =
                failure(() ->
                        declare(
                                "fsync: off, full_page_writes: off, synchronous_commit: local, archive_command: x,"
                                        + " shared_preload_libraries: x, jit_provider: x, work_mem: plenty,"
                                        + " wrok_mem: 1MB, min_wal_size: 1MB, jit: off"));

        // Then
        assertThat(refusal)
                .contains(
                        "may not set fsync",
                        "may not set full_page_writes",
                        "may not set synchronous_commit",
                        "may not set archive_command",
                        "may not set shared_preload_libraries",
                        "may not set jit_provider",
                        "PostgreSQL refused work_mem",
                        "has no parameter wrok_mem",
                        "min_wal_size = 1MB is not accepted");
        awaitEverywhere("jit", "off");
        awaitEverywhere("fsync", "on");
        awaitStatus("ALERT     parameter-drift");
    }

    @Test
    void shouldSetAParameterOnceTheDbaHasGrantedIt() {
        // Given
        PostgresServer primary = lab.node(CLUSTER.topology().primary());
        assertThat(failure(() -> declare("search_path: '\"$user\", app,public'")))
                .contains("grant alter system on parameter search_path");

        // When
        primary.asSuperuser("grant alter system on parameter search_path to pgbaton");

        // Then
        awaitEverywhere("search_path", "\"$user\", app, public");
        declare("");
        primary.asSuperuser("revoke alter system on parameter search_path from pgbaton");
    }

    @Test
    void shouldRollBackAtTheFirstStandbyAValueThatPreventsTheStart() {
        // Given: the size is valid, but no host has that much memory
        String primary = CLUSTER.topology().primary();
        declare("shared_buffers: 7TB");
        awaitStatus("restart pending on pg1, pg2, pg3: shared_buffers");
        List<String> started = startTimes();

        // When
        String stopped = failure(() -> cli("restart"));

        // Then
        assertThat(stopped)
                .contains("shared_buffers = 7TB kept", "was rolled back", "shared memory");
        assertThat(startTimes()).filteredOn(time -> !started.contains(time)).hasSize(1);
        assertThat(CLUSTER.topology().primary()).isEqualTo(primary);
        awaitEverywhere("shared_buffers", "64MB");
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(status())
                                .contains("drift on pg1, pg2, pg3")
                                .doesNotContain("restart pending"));
    }

    @Test
    void shouldRestartThePrimaryFirstToLowerALimit() {
        // Given: a standby that restarts too early keeps the primary's value
        String primary = CLUSTER.topology().primary();
        String early = standby();
        declare("max_connections: 80");
        Commands.run(lab.restartScript().path().toString(), early);
        Health.await(lab);
        awaitEverywhere("max_connections", "100");
        await().atMost(TIMEOUT)
                .ignoreException(LabFailure.class)
                .untilAsserted(() ->
                        assertThat(cli("restart", "--dry-run"))
                                .containsSubsequence(primary, "in place", early));

        // When
        try (LoadClient load = CLUSTER.load()) {
            cli("restart");
            CLUSTER.assertWritesGoOn(load, primary);
        }

        // Then
        assertThat(CLUSTER.topology().primary()).isEqualTo(primary);
        awaitEverywhere("max_connections", "80");
        assertThat(status()).doesNotContain("HELD");
    }

    @Test
    void shouldGiveTheParametersToANodeThatReturns() {
        // Given
        String absent = standby();
        lab.stop(absent);
        declare("work_mem: 7MB, max_connections: 120");
        awaitStatus("not checked on " + absent);

        // When
        Commands.run(lab.restartScript().path().toString(), absent);

        // Then
        awaitEverywhere("work_mem", "7MB");
        assertThat(ControlQuery.value(lab.node(absent), "show max_connections")).isEqualTo("120");
    }

    @Test
    void shouldNotRaiseALimitOnAPrimaryThatRestartsBeforeItsStandbys() {
        // Given
        String primary = CLUSTER.topology().primary();
        declare("max_connections: 120");
        awaitStatus("restart pending on pg1, pg2, pg3: max_connections");

        // When
        cli("hold", "--reason", "maintenance");
        Commands.run(lab.restartScript().path().toString(), primary);
        Health.await(lab);
        cli("release");

        // Then
        assertThat(everywhere("show max_connections")).containsOnly("100");
        awaitStatus("restart pending on pg1, pg2, pg3: max_connections");
    }

    @Test
    void shouldExemptTheSessionOfTheBackupToolFromDeclaredTimeouts() {
        // When
        declare("statement_timeout: 1h, idle_session_timeout: 1h");

        // Then
        assertThatNoException()
                .isThrownBy(() ->
                        lab.node(CLUSTER.topology().primary())
                                .asSuperuser(
                                        """
                                        do $$ begin
                                          assert (select count(*) from pg_file_settings where setting = '1h') = 2;
                                          assert current_setting('statement_timeout') = '0' and current_setting('idle_session_timeout') = '0';
                                        end $$
                                        """));
    }

    @Test
    void shouldNeedNoRestartAfterAChangeIsWithdrawn() {
        // Given
        List<String> started = startTimes();
        declare("max_files_per_process: 900");
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(status().split(", restart pending", -1)).hasSize(4));

        // When
        declare("");

        // Then
        await().atMost(TIMEOUT)
                .until(() -> CLUSTER.etcd().get(Key.parameters(LabClusterFile.CLUSTER)).isEmpty());
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(status()).doesNotContain("restart pending"));
        assertThat(startTimes()).isEqualTo(started);
    }

    private void declare(String parameters) {
        LabAdoption.reapply(lab, yaml -> yaml + "  parameters: { " + parameters + " }\n");
    }

    private String standby() {
        return CLUSTER.topology().rule().voters().first();
    }

    private String cli(String... arguments) {
        return LabAdoption.cli(lab, arguments);
    }

    private String status() {
        return LabAdoption.status(lab);
    }

    private void awaitStatus(String text) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(status()).contains(text));
    }

    private static String failure(ThrowingCallable command) {
        return catchThrowableOfType(LabFailure.class, command).advice();
    }

    private void awaitEverywhere(String name, String value) {
        await().atMost(TIMEOUT)
                .ignoreException(IllegalStateException.class)
                .untilAsserted(() ->
                        assertThat(everywhere("select current_setting('" + name + "')"))
                                .as(name)
                                .containsOnly(value));
    }

    private List<String> startTimes() {
        return everywhere("select pg_postmaster_start_time()");
    }

    private List<String> everywhere(String sql) {
        return lab.nodes().stream().map(node -> ControlQuery.value(node, sql)).toList();
    }
}
