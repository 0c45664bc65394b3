package io.pgbaton.lab.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.MarkerRows;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.S3Server;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests backups with pgBackRest to an S3 bucket over TLS. The tests run in a fixed order and build
 * on each other, so the final restore spans all the failures that were injected.
 */
@EnabledIf(
        value = "io.pgbaton.lab.server.S3Server#installed",
        disabledReason = "no S3 server (weed, of SeaweedFS) is on the PATH")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class S3IT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Creates a table with tens of megabytes of data that compresses poorly. */
    private static final String MUCH =
            """
            create table much as
              select i, (select string_agg(md5((20 * i + j)::text), '') from generate_series(1, 20) j)
                from generate_series(1, 50000) i;
            """;

    /** The size of the target directory at which a restore is considered to be in progress. */
    private static final long SOME_BYTES = 10 << 20;

    @RegisterExtension
    static final AdoptedLab LAB =
            new AdoptedLab(builder ->
                    builder.withoutPools(3)
                            .schedulers(1)
                            .with(LabPlan.Extra.PGBACKREST)
                            .with(LabPlan.Extra.S3));

    private final Lab lab = LAB.lab();
    private final S3Server s3 = lab.s3();
    private final MarkerRows markerRows = new MarkerRows(lab);

    @Test
    @Order(1)
    void shouldRestoreFromABucket() {
        // Given
        LabAdoption.cli(lab, "backup", "now");
        markerRows.create();
        markerRows.commit("first");

        // When
        restore();

        // Then
        assertThat(BackupScenarios.backups(lab)).hasSize(1);
        assertThat(markerRows.restored()).containsExactly("first");
    }

    @Test
    @Order(2)
    void shouldReportARevokedKeyAndCatchUp() {
        // When
        String reported = backupWithout(s3::revokeKey, "second", s3::grantKey);

        // Then
        assertThat(reported)
                .contains("127.0.0.32 rejects the access key")
                .contains("pgbackrest.conf");
        assertThat(LabAdoption.cli(lab, "status")).contains("127.0.0.32 rejects the access key");
        catchUp("first", "second");
    }

    @Test
    @Order(3)
    void shouldReportAFullBucketAndCatchUp() {
        // When
        String reported = backupWithout(s3::fill, "third", s3::free);

        // Then
        assertThat(reported).contains("whether the repository is full");
        assertThat(LabAdoption.cli(lab, "status")).contains("whether the repository is full");
        catchUp("first", "second", "third");
    }

    @Test
    @Order(4)
    void shouldNotCountABackupWhoseConnectionBroke() {
        // Given
        primary().asSuperuser(MUCH);
        awaitArchived();
        List<String> before = BackupScenarios.backups(lab);

        // When
        String reported = broken(s3::uploading, "backup", "now");

        // Then
        assertThat(reported).contains("127.0.0.32:443 is unreachable");
        assertThat(BackupScenarios.backups(lab)).isEqualTo(before);

        // When
        LabAdoption.cli(lab, "backup", "now");

        // Then
        assertThat(BackupScenarios.backups(lab).getLast()).isGreaterThan(before.getLast());
    }

    @Test
    @Order(5)
    void shouldNotLeaveAPartialCopyIfTheConnectionBreaks() {
        // Given
        Path data = markerRows.folder().resolveSibling("broken");

        // When
        String reported =
                broken(
                        () -> size(data) > SOME_BYTES,
                        "restore",
                        "--to",
                        data.toString(),
                        "--latest");

        // Then: pg_control is missing, so PostgreSQL cannot start on the partial copy
        assertThat(reported).contains("127.0.0.32:443 is unreachable");
        assertThat(data.resolve("global/pg_control")).doesNotExist();

        // When
        restore();

        // Then
        assertThat(markerRows.restored()).containsExactly("first", "second", "third");
    }

    /**
     * Makes archiving fail by running {@code take}, commits a row, and returns the error message of
     * a backup. Runs {@code giveBack} afterwards to end the failure.
     */
    private String backupWithout(Runnable take, String commit, Runnable giveBack) {
        take.run();
        try {
            markerRows.commit(commit);
            primary().asSuperuser("select pg_switch_wal();");
            awaitArchiver("last_failed_time > coalesce(last_archived_time, '-infinity')");
            return refused("backup", "now");
        } finally {
            giveBack.run();
        }
    }

    /**
     * Waits until the WAL backlog is archived, then asserts that a restore has the given commits
     * and that the next backup clears the alert.
     */
    private void catchUp(String... commits) {
        awaitArchived();
        restore();
        assertThat(markerRows.restored()).containsExactly(commits);
        LabAdoption.cli(lab, "backup", "now");
        assertThat(LabAdoption.cli(lab, "status")).doesNotContain("backup-failed");
    }

    private void restore() {
        LabAdoption.cli(lab, "restore", "--to", markerRows.folder().toString(), "--latest");
    }

    /**
     * Runs a command, disconnects the S3 server as soon as {@code midst} is true, and returns the
     * error message. Lowers io-timeout meanwhile, because pgBackRest waits several times that long.
     */
    private String broken(BooleanSupplier midst, String... command) {
        change("io-timeout=4", "io-timeout=1");
        CompletableFuture<String> reported = CompletableFuture.supplyAsync(() -> refused(command));
        try {
            Await.until(
                    "the midst of " + command[0],
                    TIMEOUT,
                    Duration.ofMillis(20),
                    () -> reported.isDone() || midst.getAsBoolean());
            lab.cut(s3.host());
            return reported.join();
        } finally {
            lab.heal(s3.host());
            change("io-timeout=1", "io-timeout=4");
        }
    }

    private void change(String setting, String other) {
        Path file = lab.run().of("repository").resolve("pgbackrest.conf");
        try {
            Files.writeString(file, Files.readString(file).replace(setting, other));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String refused(String... command) {
        try {
            return "not refused: " + LabAdoption.cli(lab, command);
        } catch (LabFailure e) {
            return e.advice();
        }
    }

    private PostgresServer primary() {
        return lab.primary().orElseThrow();
    }

    /**
     * Waits until all current WAL is archived. Switches WAL segments to wake the archiver, which
     * pauses for a minute after repeated failures.
     */
    private void awaitArchived() {
        primary().asSuperuser("select pg_create_restore_point('owed');");
        String owed = ask("select pg_walfile_name(pg_switch_wal())");
        awaitArchiver("last_archived_wal >= '" + owed + "'");
    }

    private void awaitArchiver(String state) {
        Await.until(
                "the archiver: " + state,
                TIMEOUT,
                () -> ask("select " + state + " from pg_stat_archiver").equals("t"));
    }

    private String ask(String question) {
        try (Connection connection = primary().connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet answer = statement.executeQuery(question)) {
            answer.next();
            return answer.getString(1);
        } catch (SQLException e) {
            throw new LabFailure("the primary refuses: " + e.getMessage(), "See its log.", e);
        }
    }

    private static long size(Path directory) {
        if (!Files.isDirectory(directory)) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException | UncheckedIOException e) {
            // The restore creates and removes files during the scan.
            return 0;
        }
    }
}
