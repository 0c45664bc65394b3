package io.pgbaton.lab.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.MarkerRows;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.FileVisitor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Backup and restore scenarios that each subclass runs with one backup tool. The tests run in a
 * fixed order, and each continues from the state that the previous one left.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-backup")
abstract class BackupScenarios {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration LARGE = Duration.ofMinutes(8);
    private static final Pattern SEGMENT = Pattern.compile("[0-9A-F]{24}[-.](?!.*backup).*");

    private static final Pattern MOMENT = Pattern.compile("--time (\\S+Z)");

    /** Returns the subclass's own lab. The nodes of other labs do not archive WAL. */
    abstract Lab lab();

    @Test
    @Order(1)
    void shouldRestoreToAPointInTimeBetweenTwoCommitsAcrossAFailover() {
        // Given
        Lab lab = lab();
        MarkerRows markerRows = new MarkerRows(lab);
        LabAdoption.cli(lab, "backup", "now");
        markerRows.create();
        markerRows.commit("first");
        String old = lab.primary().orElseThrow().name();
        lab.kill(old);
        Await.until("another primary", TIMEOUT, () -> lab.primary().isPresent());
        markerRows.await("first");
        Instant between = Instant.now();
        markerRows.commit("second");
        lab.restart(old);

        // When
        LabAdoption.cli(
                lab,
                "restore",
                "--to",
                markerRows.folder().toString(),
                "--time",
                between.toString());

        // Then
        assertThat(markerRows.live()).containsExactly("first", "second");
        assertThat(markerRows.restored()).containsExactly("first");
    }

    /**
     * A new primary's control file shows the old timeline until its first checkpoint, which is a
     * spread checkpoint and can take a long time.
     */
    @Test
    @Order(2)
    void shouldBackUpANewPrimaryWhoseFirstCheckpointIsSlow() {
        // Given: the remaining servers on the host that was killed are started again
        Lab lab = lab();
        lab.nodes().forEach(node -> lab.start(node.name()));
        lab.primary()
                .orElseThrow()
                .asSuperuser(
                        "create table much with (autovacuum_enabled = off) as select i from generate_series(1, 400000) i;");
        LabAdoption.cli(lab, "switchover");

        // When
        String reported = LabAdoption.cli(lab, "backup", "now");

        // Then
        assertThat(reported)
                .contains("of " + lab.primary().orElseThrow().name() + " is in the repository");
    }

    @Test
    @Order(25)
    void shouldLetADrillWaitUntilANewPrimaryHasArchivedItsTimeline() {
        // Given
        Lab lab = lab();
        LabAdoption.cli(lab, "backup", "now");
        String primary = lab.primary().orElseThrow().name();
        PostgresServer next = lab.node(primary.equals("pg1") ? "pg2" : "pg1");
        change(next, "alter system set archive_command = 'false'");
        CompletableFuture<String> drill;
        try {
            LabAdoption.cli(lab, "switchover", "--to", next.name());

            // When
            drill = CompletableFuture.supplyAsync(() -> LabAdoption.cli(lab, "drill", "now"));
            await().atMost(TIMEOUT).until(() -> drill.isDone() || waitsForTheArchiver(lab));
        } finally {
            change(next, "alter system reset archive_command");
        }

        // Then
        assertThat(drill.join()).contains("can be restored");
    }

    private static void change(PostgresServer node, String setting) {
        node.asSuperuser(setting + ";\nselect pg_reload_conf();");
    }

    private static boolean waitsForTheArchiver(Lab lab) {
        return new EtcdJsonClient(lab)
                .get(BackupKeys.run(LabClusterFile.CLUSTER, RunKind.DRILL))
                .map(BackupRun::answer)
                .filter(activity -> activity.startsWith("waiting for the primary to archive"))
                .isPresent();
    }

    @Test
    @Order(3)
    void shouldNotCountABackupOfDamagedPages() throws Exception {
        // Given
        Lab lab = lab();
        PostgresServer faulty = lab.primary().orElseThrow();
        List<String> sound = backups(lab);
        damage(faulty, "much");

        // When
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> LabAdoption.cli(lab, "backup", "now"))
                    .hasMessageContaining("damaged")
                    .hasMessageContaining("pgbaton switchover");
        }

        // Then
        assertThat(alert(lab, "backup-failed")).isPresent();
        assertThat(backups(lab)).containsAll(sound);
        assertThat(LabAdoption.cli(lab, "drill", "now"))
                .contains(sound.getLast() + " can be restored");

        // When
        LabAdoption.cli(lab, "switchover");
        LabAdoption.cli(lab, "backup", "now");

        // Then
        await().untilAsserted(() -> assertThat(alert(lab, "backup-failed")).isEmpty());
        lab.primary().orElseThrow().asSuperuser("drop table much;");
    }

    @Test
    @Order(4)
    void shouldPointToTheLastRestorableTimeBeforeAWalGap() throws IOException {
        // Given
        Lab lab = lab();
        // The scheduler checks for WAL gaps at startup, and then not again during this test.
        lab.kill("scheduler-1");
        lab.start("scheduler-1");
        assertThat(LabAdoption.cli(lab, "drill", "now")).contains("can be restored");
        // A recovery target needs a commit between the backup and the gap.
        lab.primary()
                .orElseThrow()
                .asSuperuser("select pg_current_xact_id();\nselect pg_switch_wal();");
        MarkerRows markerRows = new MarkerRows(lab);
        markerRows.commit("third");
        LabAdoption.cli(lab, "restore", "--to", markerRows.folder().toString(), "--latest");
        assertThat(markerRows.restored()).containsExactly("first", "second", "third");
        Path missing = segments(lab).getLast();
        Files.delete(missing);
        markerRows.commit("fourth");
        lab.primary().orElseThrow().asSuperuser("select pg_switch_wal();");
        Await.until(
                "a later segment", TIMEOUT, () -> segments(lab).getLast().compareTo(missing) > 0);

        // When
        String reported = refused(lab, "drill", "now");

        // Then
        assertThat(reported)
                .contains(missing.getFileName().toString().substring(0, 24))
                .contains("is missing from the repository");
        assertThat(alert(lab, "drill-failed")).isPresent();
        Matcher moment = MOMENT.matcher(reported);
        assertThat(moment.find()).isTrue();
        LabAdoption.cli(
                lab, "restore", "--to", markerRows.folder().toString(), "--time", moment.group(1));
        assertThat(markerRows.restored()).contains("first", "second").doesNotContain("fourth");
    }

    @Test
    @Order(5)
    void shouldDetectAWalGapAndTakeANewBackup() {
        // Given
        Lab lab = lab();
        List<String> before = backups(lab);

        // When
        lab.kill("scheduler-1");
        lab.start("scheduler-1");
        Await.until("another backup", TIMEOUT, () -> !before.containsAll(backups(lab)));

        // Then
        Await.until("its end", TIMEOUT, () -> run(lab).filter(BackupRun::hasEnded).isPresent());
        assertThat(run(lab)).map(BackupRun::author).contains(BackupRun.SCHEDULE);
        assertThat(LabAdoption.cli(lab, "drill", "now")).contains("can be restored");
        assertThat(alert(lab, "wal-missing")).isEmpty();
    }

    /** Deletes all archived WAL, as a bucket's lifecycle rule for old files would. */
    @Test
    @Order(20)
    void shouldTakeANewBackupIfNoneCanBeRestored() throws IOException {
        // Given
        Lab lab = lab();
        List<String> before = backups(lab);
        for (Path segment : segments(lab)) {
            Files.delete(segment);
        }

        // When
        lab.kill("scheduler-1");
        lab.start("scheduler-1");
        Await.until("another backup", TIMEOUT, () -> !before.containsAll(backups(lab)));

        // Then
        Await.until("its end", TIMEOUT, () -> run(lab).filter(BackupRun::hasEnded).isPresent());
        assertThat(LabAdoption.cli(lab, "drill", "now")).contains("can be restored");
    }

    /** The newest backup follows the targets, and etcd is down. */
    @Test
    @Order(26)
    void shouldRestoreToAnLsnATransactionOrANamedPointFromTheClusterFileAlone()
            throws SQLException {
        // Given
        Lab lab = lab();
        MarkerRows markerRows = new MarkerRows(lab);
        LabAdoption.cli(lab, "backup", "now");
        String before = backups(lab).getLast();
        markerRows.commit("x1");
        String lsn = select(lab, "select pg_current_wal_insert_lsn()");
        markerRows.commit("x2");
        String xid =
                select(lab, "insert into moments values ('x3') returning pg_current_xact_id()");
        lab.primary().orElseThrow().asSuperuser("select pg_create_restore_point('it''s \\ done')");
        markerRows.commit("x4");
        LabAdoption.cli(lab, "backup", "now");
        String after = backups(lab).getLast();

        // When, Then
        assertThat(restoreWithoutEtcd(lab, "--lsn", lsn))
                .contains("backup: " + before)
                .doesNotContain(after);
        assertThat(markerRows.restored()).endsWith("x1");
        assertThat(restoreWithoutEtcd(lab, "--before-xid", xid))
                .contains("backup: " + before, "(backup " + after + " was not used, because");
        assertThat(markerRows.restored()).endsWith("x2");
        restoreWithoutEtcd(lab, "--restore-point", "it's \\ done");
        assertThat(markerRows.restored()).endsWith("x3");
        assertThatThrownBy(() -> restoreWithoutEtcd(lab, "--restore-point", "misspelled"))
                .hasMessageContaining("restore point \"misspelled\" is not in the archived WAL");
    }

    /**
     * The playbook and the operator run this command for a cluster that has the same repository.
     */
    @Test
    @Order(24)
    void shouldNotTakeOverAnArchiveThatIsStillGrowing() {
        // Given
        Lab lab = lab();
        Path copy = new MarkerRows(lab).folder().resolveSibling("successor");

        // When
        String reported =
                refused(
                        lab,
                        "pod-restore",
                        "--file=" + LabClusterFile.write(lab, "0s"),
                        "--to=" + copy,
                        "--continue-archive");

        // Then
        assertThat(reported).contains("the repository is still in use");
        assertThat(copy).doesNotExist();
    }

    private static String restoreWithoutEtcd(Lab lab, String option, String target) {
        List<String> command = new ArrayList<>(lab.command().words());
        command.addAll(
                List.of(
                        "--etcd=http://127.0.0.1:1",
                        "restore",
                        "--to",
                        new MarkerRows(lab).folder().toString(),
                        "-f",
                        LabClusterFile.write(lab, "0s").toString(),
                        option,
                        target));
        return Commands.run(command.toArray(String[]::new));
    }

    private static String select(Lab lab, String query) throws SQLException {
        try (Connection connection = lab.primary().orElseThrow().connect(Role.APP, "orders");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            assertThat(row.next()).isTrue();
            return row.getString(1);
        }
    }

    /** The scheduler and the command have the heap sizes that the packages give them. */
    @Test
    @Order(27)
    void shouldWorkWithAMillionArchivedSegments() throws IOException {
        // Given
        Lab lab = lab();
        MarkerRows markerRows = new MarkerRows(lab);
        Path missing = segments(lab).getLast();
        Path added = LargeArchive.addBeside(missing, 1_000_000);

        // When
        markerRows.commit("x5");
        LabAdoption.cli(lab, "restore", "--to", markerRows.folder().toString(), "--latest");
        String drill = LabAdoption.cli(lab, "drill", "now");
        List<String> before = backups(lab);
        Files.delete(missing);
        lab.kill("scheduler-1");
        lab.start("scheduler-1");

        // Then: the gap check requests a backup, and expiry deletes the added segments
        assertThat(markerRows.restored()).endsWith("x5");
        assertThat(drill).contains("can be restored");
        Await.until("another backup", LARGE, () -> !before.containsAll(backups(lab)));
        Await.until("its end", LARGE, () -> run(lab).filter(BackupRun::hasEnded).isPresent());
        assertThat(run(lab)).map(BackupRun::state).contains(BackupRun.State.DONE);
        LabAdoption.cli(lab, "backup", "now");
        assertThat(added).doesNotExist();
    }

    private static Optional<BackupRun> run(Lab lab) {
        return new EtcdJsonClient(lab).get(BackupKeys.run(LabClusterFile.CLUSTER, RunKind.BACKUP));
    }

    private static Optional<FiringAlert> alert(Lab lab, String name) {
        return new EtcdJsonClient(lab)
                .get(Key.alert(LabClusterFile.CLUSTER, name, LabClusterFile.CLUSTER));
    }

    private static String refused(Lab lab, String... command) {
        try {
            return "not refused: " + LabAdoption.cli(lab, command);
        } catch (LabFailure e) {
            return e.advice();
        }
    }

    /** Returns the labels of all backups. */
    static List<String> backups(Lab lab) {
        return LabAdoption.cli(lab, "backup", "list")
                .lines()
                .map(line -> line.replaceFirst(" .*", ""))
                .filter(label -> label.matches("(base_)?\\d[0-9A-F-]{14,}F?"))
                .toList();
    }

    /**
     * Overwrites part of a table's first page, as a faulty disk would. The corruption is not
     * detected until the page is read.
     */
    private static void damage(PostgresServer node, String table) throws Exception {
        node.asSuperuser("vacuum (freeze) " + table + "; checkpoint;");
        try (Connection connection = node.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet place =
                        statement.executeQuery(
                                "select current_setting('data_directory') || '/' || pg_relation_filepath('%s')"
                                        .formatted(table))) {
            place.next();
            try (FileChannel file =
                    FileChannel.open(Path.of(place.getString(1)), StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.allocate(99), 5000);
            }
        }
    }

    /**
     * Returns the archived WAL segments in WAL order. Tolerates files that the backup tool renames
     * during the scan.
     */
    private static List<Path> segments(Lab lab) {
        List<Path> segments = new ArrayList<>();
        FileVisitor<Path> visitor =
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (SEGMENT.matcher(file.getFileName().toString()).matches()) {
                            segments.add(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path gone, IOException failure) {
                        return FileVisitResult.CONTINUE;
                    }
                };
        try {
            Files.walkFileTree(lab.repository().files(), visitor);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return segments.stream().sorted().toList();
    }
}
