package io.pgbaton.lab.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code pgbaton check} on servers that pgbaton has never managed. */
class CheckIT {

    private static final String SYNCHRONOUS = "synchronous_standby_names";

    @ParameterizedTest
    @ValueSource(ints = {14, 18})
    void shouldFindAClusterFromOneStandbyAndChangeNothing(int major, @TempDir Path directory)
            throws IOException {
        try (UnmanagedServers servers = UnmanagedServers.of(major)) {
            // Given
            UnmanagedServer db1 =
                    servers.primary("max_connections = 120", "log_line_prefix = '%a '");
            UnmanagedServer db2 = servers.standby(db1);
            servers.standby(servers.standby(db1));
            db1.set("wal_keep_size", "0");
            String nextId = "select pg_snapshot_xmax(pg_current_snapshot())";
            String before = db1.sql(nextId);
            Path file = directory.resolve("cluster.yaml");

            // When
            CheckResult checked =
                    servers.check(
                            "host=" + db2.address() + " user=watcher", "--write", file.toString());

            // Then
            assertThat(checked.outputAsLine())
                    .startsWith(
                            "If 10.77.0.1 died now, db2, db3 or db4 could take over. No failover manager was detected, so whether a standby would be promoted automatically is unknown. The last confirmed commits could be lost")
                    .contains("standby of db3", "wal_keep_size is 0")
                    .containsSubsequence(
                            "Could not be determined", "configuration files", "pg_hba.conf");
            assertThat(checked.status()).isEqualTo(3);
            assertThat(db1.sql(nextId)).isEqualTo(before);
            assertThat(db1.log()).content().doesNotContain("pgbaton-check");
            assertThat(ClusterSpecReader.read(Files.readString(file), "written").nodes())
                    .extracting(ClusterSpec.Node::host)
                    .containsExactly("10.77.0.1", "10.77.0.2", "10.77.0.3", "10.77.0.4");
            assertThat(checked.err().contains("Upgrade first")).isEqualTo(major < 15);
        }
    }

    @Test
    void shouldReportNoDataLossOnlyWhileThatIsTrue() {
        try (UnmanagedServers servers = UnmanagedServers.of(15)) {
            // Given
            UnmanagedServer db1 = servers.primary();
            UnmanagedServer db2 = servers.standby(db1);
            UnmanagedServer db3 = servers.standby(db1, "port = 5433");
            db1.set(SYNCHRONOUS, "db3, db2");
            db1.await(
                    "exists (select from pg_stat_replication where sync_state = 'sync' and application_name = 'db3')");
            String one = "host=10.77.0.1 user=postgres";
            String both = "host=10.77.0.1,10.77.0.3 port=5432,5433 user=postgres";

            // When, Then: db3, the only standby with all commits, listens on a port that the check
            // does not try.
            JsonNode unseen = servers.check(one, "--json").json();
            assertThat(unseen.path("loss").asText()).isEqualTo("unknown");
            assertThat(unseen.path("unknown").toString()).contains("db3 at 10.77.0.3");

            assertThat(servers.check(both).outputAsLine())
                    .contains(
                            "No confirmed commit would be lost, if db3 is promoted.",
                            "db2, db3: would not wait for any standby once it is promoted");

            db1.sql(
                    "create database shop",
                    "alter role app set synchronous_commit = off",
                    "\\c shop",
                    "create unlogged table carts ()");
            assertThat(servers.check(both).outputAsLine())
                    .contains(
                            "Only the last commits of role app and all rows of unlogged tables could be lost",
                            "database shop has 1 unlogged table");

            db1.sql("insert into orders select generate_series(1, 1000)");
            db1.kill();
            assertThat(db3.sql("select pg_promote()", "select count(*) from orders"))
                    .endsWith("1000");

            db2.sql("select pg_promote()");
            CheckResult split =
                    servers.check("host=10.77.0.2,10.77.0.3 port=5432,5433 user=watcher");
            assertThat(split.outputAsLine()).startsWith("The cluster has a split brain");
            assertThat(split.status()).isEqualTo(1);
        }
    }

    @Test
    void shouldReportTheMostSevereRiskFirst() throws IOException {
        try (UnmanagedServers servers = UnmanagedServers.of(14)) {
            // Given
            UnmanagedServer db1 =
                    servers.primary(
                            "wal_level = logical",
                            "archive_mode = on",
                            "wal_buffers = 1MB",
                            "wal_keep_size = 1GB");
            UnmanagedServer db2 = servers.standby(db1);
            UnmanagedServer db3 = servers.standby(db1);
            UnmanagedServer db4 = servers.standby(db1, "max_connections = 200");
            db1.sql("select pg_create_logical_replication_slot('cdc', 'pgoutput')");
            db2.sql("select pg_wal_replay_pause()");
            Files.writeString(
                    db3.file("data/pg_hba.conf"),
                    "local all all peer\nhost all all all scram-sha-256\n");
            db4.append("postgresql.conf", "work_mem = plenty");
            db1.append("pg_hba.conf", "hostssl all all all scram-sha-256");
            db1.sql(
                    "alter system set archive_command = 'false'",
                    "select pg_reload_conf()",
                    "select pg_switch_wal()");
            db1.await("(select failed_count > 0 from pg_stat_archiver)");
            Files.writeString(
                    db2.file("data/postgresql.conf"),
                    Files.readString(db2.file("data/postgresql.conf"))
                            .replace("wal_buffers = 1MB", ""));
            db1.set(SYNCHRONOUS, "db9");

            // When
            CheckResult checked = servers.check("postgresql://postgres@10.77.0.1,10.77.0.1:1");

            // Then
            assertThat(checked.status()).isEqualTo(1);
            assertThat(checked.outputAsLine())
                    .startsWith("If 10.77.0.1 died now, db4 could take over.")
                    .containsSubsequence(
                            "critical 10.77.0.1: commits are blocked",
                            "critical db3: has no line for replication by repl from db2",
                            "warning 10.77.0.1: cannot archive its WAL",
                            "warning db2: cannot take over immediately, because it has paused WAL replay",
                            "Could not be determined",
                            "10.77.0.1:1: the state of this server, because it could not be queried")
                    .contains(
                            "db4: lacks the logical slot cdc",
                            "db4: would fail to restart",
                            "max_connections is 100, but db4 has 200",
                            "wal_log_hints and data checksums are off")
                    .containsOnlyOnce("would fail to restart");
        }
    }

    @Test
    void shouldIdentifyStandbysOfOneNameByTheirOwnWalPositions() {
        try (UnmanagedServers servers = UnmanagedServers.of(17)) {
            // Given: the standbys connect from addresses at which they do not listen.
            UnmanagedServer db1 = servers.primary();
            UnmanagedServer db2 = servers.standby(db1, "listen_addresses = '10.77.0.2'");
            UnmanagedServer db3 = servers.standby(db1, "listen_addresses = '10.77.0.3'");
            for (UnmanagedServer standby : List.of(db2, db3)) {
                standby.connectFrom(standby.address() + "0", db1);
                standby.set(
                        "primary_conninfo",
                        UnmanagedServers.conninfo(db1, "pgautofailover_standby"));
            }
            db1.await(
                    "count(*) = 2 from pg_stat_replication where application_name = 'pgautofailover_standby' and replay_lsn is not null");
            db1.set(SYNCHRONOUS, "pgautofailover_standby");
            db1.await("exists (select from pg_stat_replication where sync_state = 'sync')");
            boolean second =
                    db1.sql("select client_addr from pg_stat_replication where sync_state = 'sync'")
                            .equals("10.77.0.20");
            UnmanagedServer synchronous = second ? db2 : db3;
            UnmanagedServer stalled = second ? db3 : db2;
            stalled.run(
                    "/bin/sh",
                    "-c",
                    "kill -STOP " + stalled.sql("select pid from pg_stat_wal_receiver"));
            db1.sql("insert into orders select generate_series(1, 90000)");

            // When
            CheckResult both =
                    servers.check("-U", "watcher", "-h", "10.77.0.1,10.77.0.3,10.77.0.2");
            CheckResult swapped =
                    servers.check("-U", "watcher", "-h", "10.77.0.1,10.77.0.2,10.77.0.3");
            CheckResult one =
                    servers.check("-U", "watcher", "-h", "10.77.0.1," + stalled.address());

            // Then
            assertThat(stalled.sql("select count(*) from orders")).isEqualTo("0");
            assertThat(List.of(both.outputAsLine(), swapped.outputAsLine()))
                    .allSatisfy(output ->
                            assertThat(output)
                                    .contains(
                                            "seems to be managed by pg_auto_failover",
                                            "No confirmed commit would be lost, if %s is promoted."
                                                    .formatted(synchronous.address())));
            assertThat(one.outputAsLine())
                    .contains("Whether confirmed commits could be lost is unknown.");
        }
    }

    @Test
    void shouldDistinguishServersThatStartedInTheSameMicrosecond() {
        try (UnmanagedServers servers = UnmanagedServers.of(17)) {
            // Given
            UnmanagedServer db1 = servers.primary();
            db1.sql(
                    "alter function pg_postmaster_start_time rename to actual_start_time",
                    "create function pg_catalog.pg_postmaster_start_time() returns timestamptz return timestamptz '2020-01-01'");
            servers.standby(db1);
            servers.standby(db1);

            // When
            CheckResult checked = servers.check("host=10.77.0.1,10.77.0.2,10.77.0.3 user=watcher");

            // Then
            assertThat(checked.outputAsLine())
                    .startsWith("If 10.77.0.1 died now, db2 or db3 could take over.");
        }
    }

    @Test
    void shouldCheckOnlyTheSpecifiedCluster() {
        try (UnmanagedServers servers = UnmanagedServers.of(17)) {
            // Given
            UnmanagedServer named = servers.primary();
            UnmanagedServer standby = servers.standby(named, "port = 5433");
            String beside = standby.file("beside").toString();
            UnmanagedServer other = servers.primary();
            servers.standby(other);
            standby.run(
                    "pg_basebackup",
                    "--no-sync",
                    "--checkpoint=fast",
                    "-R",
                    "-D",
                    beside,
                    "-d",
                    UnmanagedServers.conninfo(other, "beside"));
            standby.run("pg_ctl", "start", "-D", beside, "-l", standby.log().toString());

            // When
            JsonNode report = servers.check("host=10.77.0.1 user=watcher", "--json").json();

            // Then
            assertThat(report.path("primary").asText()).isEqualTo(named.address());
            assertThat(report.path("nodes")).hasSize(1);
            assertThat(report.path("unknown").toString())
                    .contains("the server at that address belongs to another cluster");
        }
    }

    @Test
    void shouldReportInOneLineWhyTheCheckCannotRun() throws IOException {
        try (UnmanagedServers servers = UnmanagedServers.of(17)) {
            // Given
            UnmanagedServer db1 = servers.primary("full_page_writes = off", "wal_log_hints = on");
            Path passFile =
                    Files.writeString(
                            db1.file("pgpass"),
                            "10.77.0.1:5432:postgres:watcher:"
                                    + UnmanagedServers.PASSWORD
                                    + "\r\n");

            // When
            CheckResult unprivileged = servers.check("host=10.77.0.1 user=app");
            CheckResult wrong = servers.check("host=10.77.0.1 user=watcher password=other");
            CheckResult without = servers.checkWithoutPassword("host=10.77.0.1 user=watcher");
            CheckResult alone =
                    servers.checkWithoutPassword(
                            "host=10.77.0.1", "user=watcher", "passfile=" + passFile);

            // Then
            assertThat(unprivileged.err()).hasLineCount(1).contains("grant pg_monitor to app");
            assertThat(wrong.err())
                    .hasLineCount(1)
                    .contains("password authentication failed", "PGPASSWORD");
            assertThat(without.err()).hasLineCount(1).contains("requires a password", "PGPASSWORD");
            assertThat(alone.outputAsLine())
                    .startsWith("If 10.77.0.1 died now, no known standby could take over");
            assertThat(alone.outputAsLine())
                    .contains("alter system set full_page_writes = 'on'")
                    .doesNotContain("data checksums");
            assertThat(List.of(unprivileged, wrong, without, alone))
                    .allMatch(checked -> checked.status() == 1);
        }
    }

    @Test
    void shouldReportWhatRepmgrWouldDo() throws IOException {
        assumeTrue(
                Files.exists(UnmanagedServer.programs(17).resolve("repmgrd")),
                "this machine has no repmgr");
        try (UnmanagedServers servers = UnmanagedServers.of(17)) {
            // Given
            UnmanagedServer db1 = servers.primary("shared_preload_libraries = repmgr");
            db1.sql("create database repmgr");
            UnmanagedServer db2 = servers.standby(db1);
            UnmanagedServer db3 = servers.standby(db1);
            register(db1, "primary", 100);
            String registered =
                    "pg_last_wal_replay_lsn() >= '%s'"
                            .formatted(db1.sql("select pg_current_wal_flush_lsn()"));
            db2.await(registered);
            db3.await(registered);
            register(db2, "standby", 100);
            register(db3, "standby", 0);
            String superuser = "host=10.77.0.1 user=postgres";

            // When, Then
            assertThat(servers.check("host=10.77.0.1 user=watcher").outputAsLine())
                    .contains(
                            "repmgr is set up, but would promote no standby",
                            "repmgrd is not running there");

            for (UnmanagedServer server : List.of(db1, db2, db3)) {
                server.run(
                        "repmgrd",
                        "-f",
                        configuration(server),
                        "--daemonize",
                        "--pid-file=" + server.file("repmgrd.pid"));
                Await.until(
                        "repmgrd",
                        Duration.ofSeconds(60),
                        () ->
                                server.sql("\\c repmgr", "select repmgr.repmgrd_is_running()")
                                        .equals("t"));
            }
            assertThat(servers.check(superuser).outputAsLine())
                    .startsWith(
                            "If db1 died now, db2 could take over. repmgr manages the cluster; whether it would fail over automatically is unknown");
            assertThat(servers.check("host=10.77.0.1 user=watcher").outputAsLine())
                    .contains("may not read schema repmgr");

            db1.sql("\\c repmgr", "update repmgr.nodes set location = 'east' where node_id = 1");
            assertThat(servers.check(superuser).outputAsLine())
                    .contains(
                            "but repmgr would not fail over.",
                            "only if a standby or witness is in the primary's location 'east'");
            db1.sql("\\c repmgr", "update repmgr.nodes set location = 'default'");

            db1.run("repmgr", "-f", configuration(db1), "service", "pause");
            assertThat(servers.check(superuser, "--json").json().path("automatic").asText())
                    .isEqualTo("no");
        }
    }

    private static void register(UnmanagedServer server, String role, int priority)
            throws IOException {
        Path passFile =
                Files.writeString(
                        server.file(".pgpass"), "*:*:*:*:" + UnmanagedServers.PASSWORD + "\n");
        Commands.run("chown", "postgres", passFile.toString());
        Commands.run("chmod", "600", passFile.toString());
        Files.writeString(
                server.file("repmgr.conf"),
                """
                node_id=%s
                node_name='%s'
                conninfo='host=%s user=postgres dbname=repmgr'
                data_directory='%s'
                priority=%d
                log_file='%s'
                """
                        .formatted(
                                server.name().substring(2),
                                server.name(),
                                server.address(),
                                server.data(),
                                priority,
                                server.log()));
        server.run(
                "repmgr",
                "-f",
                configuration(server),
                role,
                "register",
                role.equals("standby") ? "--wait-sync=60" : "--terse");
    }

    private static String configuration(UnmanagedServer server) {
        return server.file("repmgr.conf").toString();
    }
}
