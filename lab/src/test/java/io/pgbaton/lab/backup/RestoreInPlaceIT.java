package io.pgbaton.lab.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.adoption.EtcdData;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.drill.MarkerRows;
import io.pgbaton.lab.fault.StoppedProcess;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests in-place point-in-time recovery (PITR) of the whole cluster. Clients keep using the same
 * PgBouncer.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-backup")
class RestoreInPlaceIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @RegisterExtension
    static final AdoptedLab LAB =
            new AdoptedLab(builder ->
                    builder.etcd(1)
                            .coordinators(1)
                            .configurators(1)
                            .schedulers(1)
                            .with(LabPlan.Extra.PGBACKREST)
                            .newestPostgres());

    /**
     * Changes the passwords of pgbaton's roles, so that the restored data rejects their current
     * passwords.
     */
    private static final String OTHER_PASSWORDS =
            """
            create table present as select rolname, rolpassword from pg_authid where rolname like 'pgbaton%';
            alter role pgbaton password 'old';
            alter role pgbaton_monitor password 'old';
            alter role pgbaton_repl password 'old';
            """;

    private static final String PRESENT_PASSWORDS =
            """
            update pg_authid set rolpassword = present.rolpassword
              from present where present.rolname = pg_authid.rolname;
            drop table present;
            """;

    private static Instant first;
    private static Instant second;

    /** Such a restore would block all writes and never finish. */
    @Test
    @Order(1)
    void shouldRefuseARecoveryTargetBeforeTheOldestBackup() {
        // Given
        Instant before = Instant.now();
        backup();

        // Then
        assertThatThrownBy(() -> restore("--time", before.toString()))
                .isInstanceOfSatisfying(
                        LabFailure.class,
                        refused ->
                                assertThat(refused.advice())
                                        .contains("the earliest possible recovery target is"));
        assertServes();
    }

    @Test
    @Order(2)
    void shouldRestoreAllNodesToAPointInTimeBeforeAMistake() throws SQLException {
        // Given
        orders().create();
        orders().commit("first");
        PostgresServer primary = LAB.lab().node(LAB.topology().primary());
        primary.asSuperuser("create database shop");
        primary.asSuperuser(OTHER_PASSWORDS);
        // This commit is sacrificed to get the dropped database back.
        primary.asSuperuser("create table later ()");
        first = Instant.now();
        primary.asSuperuser("drop database shop");
        primary.asSuperuser(PRESENT_PASSWORDS);
        orders().commit("mistake");
        second = Instant.now();

        // When
        String choices = LabAdoption.cli(LAB.lab(), "restore");
        String reported = restore("--time", first.toString());

        // Then
        assertThat(choices)
                .contains(
                        "you can restore to any time since",
                        "ESTIMATED TIME",
                        "--in-place --time TIME");
        assertThat(reported)
                .containsPattern(
                        "restores backup (\\S+) (?s).* restored; .* backup \\1, timeline 1, last commit at 2");
        assertThat(orders().live()).containsExactly("first");
        assertThat(LAB.topology().epoch().number()).isGreaterThan(1000);
        assertServes();
        assertThat(databases()).contains("shop");
    }

    /** Returns the names of the databases that are not marked as invalid. */
    private static List<String> databases() throws SQLException {
        List<String> names = new ArrayList<>();
        try (Connection look =
                        LAB.lab().node(LAB.topology().primary()).connect(Role.CONTROL, "postgres");
                Statement ask = look.createStatement();
                ResultSet rows =
                        ask.executeQuery(
                                "select datname from pg_database where datconnlimit <> -2")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    /** A restore that is stuck on an unreachable repository can be canceled without losing data. */
    @Test
    @Order(3)
    void shouldContinueUnchangedIfTheRestoreIsCanceled() {
        // Given
        Topology before = LAB.topology();
        Path repository = LAB.lab().run().of("repository");
        Path away = repository.resolveSibling("away");
        Commands.run("mv", repository.toString(), away.toString());

        // When
        CompletableFuture<String> reported =
                CompletableFuture.supplyAsync(() -> {
                    try {
                        return restore("--latest");
                    } catch (LabFailure ended) {
                        return ended.advice();
                    }
                });
        await().atMost(TIMEOUT).until(() -> status().contains("cannot go on: "));
        LabAdoption.cli(LAB.lab(), "restore", "--cancel");

        // Then
        assertThat(reported).succeedsWithin(TIMEOUT).asString().contains("canceled by ");
        Commands.run("mv", away.toString(), repository.toString());
        Health.await(LAB.lab());
        assertThat(LAB.topology().epoch()).isGreaterThanOrEqualTo(before.epoch());
        assertThat(orders().live()).containsExactly("first");
        assertServes();
    }

    @Test
    @Order(4)
    void shouldRecoverCommitsDiscardedByARestoreThatWentBackTooFar() {
        // Given
        orders().commit("later");

        // When
        restore("--time", second.toString());

        // Then
        assertThat(orders().live()).containsExactly("first", "mistake");
    }

    /**
     * Recovery stops at the first commit after the target. If that is another session's commit
     * during the drop, the database has all its files, but is already marked as invalid.
     */
    @Test
    @Order(5)
    void shouldRestoreADatabaseIfAnotherSessionCommitsWhileItIsDropped() throws SQLException {
        // Given
        awaitBackup();
        PostgresServer primary = LAB.lab().node(LAB.topology().primary());
        primary.asSuperuser("create database stock");
        primary.asSuperuser("create table sacrificed ()");
        Instant target;
        CompletableFuture<Void> drop;
        // The drop marks the database as invalid, and then waits for a checkpoint.
        try (StoppedProcess checkpointer = StoppedProcess.of(checkpointer(primary))) {
            target = Instant.now();
            drop = CompletableFuture.runAsync(() -> primary.asSuperuser("drop database stock"));
            await().atMost(TIMEOUT).until(() -> !databases().contains("stock"));
            primary.asSuperuser("create table during_drop ()");
        }
        assertThat(drop).succeedsWithin(TIMEOUT);

        // When
        restore("--time", target.toString());

        // Then
        assertThat(databases()).contains("stock");
    }

    private static long checkpointer(PostgresServer server) throws SQLException {
        try (Connection connection = server.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "select pid from pg_stat_activity where backend_type = 'checkpointer'")) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        }
    }

    /**
     * Simulates a disaster: etcd is empty, two hosts have lost their data, and the third is down.
     */
    @Test
    @Order(6)
    void shouldRestoreTheClusterAfterATotalLoss() {
        // Given
        Lab lab = LAB.lab();
        orders().create();
        orders().commit("last");
        List<String> had = orders().live();
        awaitBackup();
        String old = LAB.topology().primary();
        List<String> others = new ArrayList<>(List.of("pg1", "pg2", "pg3"));
        others.forEach(lab::kill);
        others.remove(old);
        others.forEach(RestoreInPlaceIT::replaceWithEmptyDatabase);
        new EtcdData(lab, "etcd1").wipe();
        ageArchive();

        // When
        restore("--latest", "-f", LabClusterFile.write(lab, "0s").toString(), "--gone", old);

        // Then
        assertThat(orders().live()).isEqualTo(had);
        lab.start(old);
        Health.await(lab);
        assertThat(LAB.writable()).containsExactly(LAB.topology().primary());
        assertServes();
    }

    /** The new database is on timeline 1, which also has the repository's oldest backup. */
    @Test
    @Order(7)
    void shouldRestoreTheNewestTimelineOverAnAdoptedEmptyDatabase() {
        // Given
        Lab lab = LAB.lab();
        lab.nodes().forEach(node -> lab.start(node.name()));
        awaitBackup();
        String newest = BackupScenarios.backups(lab).getLast();
        LabAdoption.cli(lab, "switchover");
        orders().commit("newest");
        LabAdoption.cli(lab, "restore", "--to", orders().folder().toString(), "--latest");
        List<String> had = orders().live();
        int timeline = LAB.topology().timeline();
        installAnew(lab);
        ageArchive();

        // When
        String reported = restore("--latest");

        // Then
        assertThat(reported)
                .contains(
                        "restores backup " + newest,
                        "backup %s, timeline %d, last commit at".formatted(newest, timeline));
        assertThat(orders().live()).isEqualTo(had);
        assertServes();
    }

    @Test
    @Order(8)
    void shouldRestoreToANamedPoint() {
        // Given
        List<String> had = orders().live();
        LAB.lab()
                .node(LAB.topology().primary())
                .asSuperuser("select pg_create_restore_point('release')");
        orders().drop();

        // When
        String reported = restore("--restore-point", "release");

        // Then
        assertThat(reported).contains("will be restored to restore point \"release\"");
        assertThat(orders().live()).isEqualTo(had);
    }

    /**
     * Replaces all nodes with an empty database that has another system identifier, empties etcd,
     * and adopts the new cluster.
     */
    private static void installAnew(Lab lab) {
        lab.nodes().forEach(node -> lab.kill(node.name()));
        new EtcdData(lab, "etcd1").wipe();
        lab.nodes()
                .forEach(node ->
                        Commands.run("sh", "-c", "rm -r \"$1\"*", "lose", data(node.name())));
        lab.node("pg1").prepare();
        Commands.runAsPostgres(
                "",
                List.of(
                        "sh",
                        "-euc",
                        "printf another | dd of=\"$1/global/pg_control\" conv=notrunc; \"$2\"pg_resetwal --force \"$1\"",
                        "identify",
                        data("pg1"),
                        lab.programs().folder()));
        lab.start("pg1");
        lab.node("pg1").setPasswords();
        lab.reclone("pg2", "pg1");
        lab.reclone("pg3", "pg1");
        LabAdoption.adopt(lab, "0s");
    }

    /**
     * Lets an hour pass for the repository, so that a restore need not wait to see that no cluster
     * archives there.
     */
    private static void ageArchive() {
        Commands.run(
                "find",
                LAB.lab().repository().files().resolve("archive").toString(),
                "-type",
                "f",
                "-exec",
                "touch",
                "--reference={}",
                "--date=-1 hour",
                "{}",
                ";");
    }

    private static MarkerRows orders() {
        return new MarkerRows(LAB.lab());
    }

    private static String restore(String... more) {
        List<String> command = new ArrayList<>(List.of("restore", "--in-place"));
        command.addAll(List.of(more));
        command.addAll(List.of("--confirm", LabClusterFile.CLUSTER));
        return LabAdoption.cli(LAB.lab(), command.toArray(String[]::new));
    }

    /** Retries, because a backup starts automatically after a restore and may still be running. */
    private static void awaitBackup() {
        await().atMost(TIMEOUT)
                .ignoreException(LabFailure.class)
                .untilAsserted(() -> assertThat(backup()).contains("in the repository"));
    }

    private static String backup() {
        return LabAdoption.cli(LAB.lab(), "backup", "now");
    }

    private static String status() {
        try {
            return LabAdoption.cli(LAB.lab(), "status");
        } catch (LabFailure ill) {
            return ill.getMessage() + ill.advice();
        }
    }

    /**
     * Replaces the node's data with an empty database and keeps its configuration, as on a new
     * host.
     */
    private static void replaceWithEmptyDatabase(String node) {
        String data = data(node);
        Commands.runAsPostgres(
                "",
                List.of(
                        "sh",
                        "-euc",
                        """
                        mkdir "$1.new"
                        mv "$1/postgresql.conf" "$1/pg_hba.conf" "$1.new"
                        rm -rf "$1"
                        "$2"initdb -D "$1"
                        mv "$1.new"/* "$1"
                        rmdir "$1.new"
                        """,
                        "install",
                        data,
                        LAB.lab().programs().folder()));
    }

    private static String data(String node) {
        return LAB.lab().run().of(node).resolve("data").toString();
    }

    private static void assertServes() {
        try (LoadClient load = LAB.load()) {
            LAB.assertWritesGoOn(load, LAB.topology().primary());
        }
    }
}
