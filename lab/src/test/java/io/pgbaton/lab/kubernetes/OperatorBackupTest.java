package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.lab.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Follows docs/operate/kubernetes-backups.md. {@link OperatorTest} runs this class. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OperatorBackupTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();
    private static final ResourceCluster COPY = ResourceCluster.of("staging", "copy");
    private static final String BACKUP =
            "backup: { secret: s3, prefix: eu, encryptionSecret: backup-key }";
    private static final String KEY = "an-encryption-key";
    private static final ResourceClients CLIENTS = new ResourceClients(ORDERS);

    @BeforeAll
    static void create() throws IOException {
        ResourceCluster.createNamespaces("shop", "staging");
        ORDERS.create("database: orders");
        TestBucket.start();
        TestBucket.describeTo(ORDERS, TestBucket.KEY);
        TestBucket.describeTo(COPY, TestBucket.KEY);
        storeKey(ORDERS, KEY);
        storeKey(COPY, "another-encryption-key");
        ORDERS.awaitSettled();
    }

    @AfterAll
    static void delete() {
        ResourceCluster.deleteNamespaces("shop", "staging", "storage");
    }

    @Test
    @Order(1)
    void shouldEnableBackupsWithOneSwitchoverAndFollowTheSchedule() {
        // Given
        CLIENTS.start();
        Instant began = Instant.now();
        int timeline = ORDERS.timeline();

        // When
        ORDERS.edit(BACKUP);
        ORDERS.awaitCondition("BackedUp", "True");
        ORDERS.awaitSettled();

        // Then
        assertThat(ORDERS.timeline()).isEqualTo(timeline + 1);
        assertThat(SHOP.run("get", "batonclusters")).containsPattern("possible +20\\S+Z +Healthy");
        CLIENTS.assertUnharmedSince(began);
        CLIENTS.stop();
        ORDERS.edit("backup: { incremental: '* * * * *' }");
        Kubectl.await(
                "a scheduled backup",
                () ->
                        !SHOP.run(
                                        "get",
                                        "events",
                                        "--field-selector=reason=BackupCompleted",
                                        "--output=name")
                                .isBlank());
        ORDERS.edit("backup: { incremental: null }");
        ORDERS.awaitSettled();
        assertThat(
                        SHOP.run(
                                "exec",
                                "deploy/orders-backup-scheduler",
                                "--",
                                "pgbaton",
                                "--cluster",
                                ORDERS.id(),
                                "backup",
                                "list"))
                .containsPattern("F_[0-9-]+I");
        assertThat(ChartRelease.pgbaton("--cluster", ORDERS.id(), "--json", "drill", "now"))
                .containsIgnoringCase("\"done\"");
        ORDERS.awaitEvent("io.pgbaton.backup.completed");
        ORDERS.awaitEvent("io.pgbaton.drill.completed");
    }

    @Test
    @Order(2)
    void shouldGetADroppedTableBackFromACopyInAnotherNamespace() throws IOException {
        // Given
        ORDERS.psql(
                ORDERS.primary(),
                "postgres",
                "create subscription feed connection 'host=/nowhere' publication feed with (connect = false, synchronous_commit = on)");
        ORDERS.psql(ORDERS.primary(), "postgres", "alter subscription feed enable");
        writeAroundARecoveryTarget();
        String lsn = findLastDrop();
        COPY.create(
                "database: orders",
                BACKUP,
                "restore: { namespace: shop, cluster: orders, time: '2020-01-01T00:00:00Z' }");
        awaitRefusal(COPY, "the encryption key is wrong or missing");
        storeKey(COPY, KEY);
        awaitRefusal(COPY, "the earliest possible recovery target is");

        // When
        COPY.edit("restore: { time: null, lsn: " + lsn + " }");
        COPY.awaitRecovered();

        // Then
        assertThat(COPY.sql("table steps")).containsExactly("before");
        assertThat(COPY.condition("Configured"))
                .contains("was restored from backup ", ", last commit at ");
        assertThat(
                        COPY.psql(
                                COPY.primary(),
                                "postgres",
                                "select subenabled, subslotname from pg_subscription"))
                .containsExactly("f|");
        Commands.run(
                "bash",
                "-o",
                "pipefail",
                "-c",
                "%s exec copy-0 -c postgres -- pg_dump -t lost orders | %s exec -i %s -c postgres -- psql orders"
                        .formatted(
                                String.join(" ", COPY.kubectl().command()),
                                String.join(" ", SHOP.command()),
                                ORDERS.primary()));
        assertThat(ORDERS.sql("table lost")).containsExactly("found");
        COPY.sql("insert into steps values ('copy')");
        assertThat(ORDERS.sql("table steps")).containsExactly("before", "after");
        assertThatThrownBy(() ->
                        ChartRelease.pgbaton(
                                "--cluster",
                                ORDERS.id(),
                                "restore",
                                "--in-place",
                                "--latest",
                                "--confirm",
                                ORDERS.id()))
                .hasMessageContaining("is a BatonCluster, which cannot be restored in place");
    }

    /** Runs the manual's search for dropped tables, and returns the LSN in its last line. */
    private static String findLastDrop() throws IOException {
        Matcher search =
                Pattern.compile("(?s)for segment in .*?rels: '")
                        .matcher(Files.readString(Path.of("../docs/operate/backups.md")));
        assertThat(search.find()).isTrue();
        String script = "cd /var/lib/postgresql/data/pg_wal\n" + search.group();
        return SHOP.run("exec", ORDERS.primary(), "--container=postgres", "--", "sh", "-c", script)
                .lines()
                .toList()
                .getLast()
                .replaceFirst(".* lsn: (\\S+), prev .*", "$1");
    }

    private static void storeKey(ResourceCluster cluster, String key) {
        cluster.apply(
                "{ apiVersion: v1, kind: Secret, metadata: { name: backup-key }, stringData: { key: "
                        + key
                        + " } }");
    }

    private static void awaitRefusal(ResourceCluster cluster, String reason) {
        ResourceCluster.await(
                "the refusal: " + reason, () -> cluster.condition("Configured").contains(reason));
    }

    @Test
    @Order(3)
    void shouldBackUpAndSwitchOverTheCopyWithoutItsSource() {
        // Given
        lose(ORDERS);
        COPY.awaitRecovered();

        // When
        COPY.switchOverTo(COPY.primary().equals("copy-1") ? "copy-2" : "copy-1");

        // Then
        COPY.awaitCondition("BackedUp", "True");
        assertThat(COPY.sql("table steps")).containsExactly("before", "copy");
    }

    @Test
    @Order(4)
    void shouldReportAChangedEncryptionKey() {
        // When
        storeKey(COPY, "another-encryption-key");
        COPY.edit("backup: { incremental: '* * * * *' }");

        // Then
        ResourceCluster.await(
                "the wrong key to be reported",
                () ->
                        COPY.condition("BackedUp")
                                .contains("the encryption key is wrong or missing"));
        assertThat(COPY.condition("BackedUp")).startsWith("False");
        assertThat(COPY.sql("table steps")).containsExactly("before", "copy");
        lose(COPY);
    }

    @Test
    @Order(5)
    void shouldNeverInitializeAClusterThatHasBackups() {
        // Given: orders has lost its volumes
        TestBucket.describeTo(ORDERS, "revoked");

        // When
        ORDERS.create("database: orders", "imageTag: extended", BACKUP);

        // Then
        ORDERS.awaitCondition(
                "Configured", "False NotInitialized: The database is not created until");
        TestBucket.describeTo(ORDERS, TestBucket.KEY);
        ORDERS.awaitCondition("Configured", "False NotInitialized: The cluster has no data, but");
        assertThat(ORDERS.condition("Ready")).doesNotStartWith("True");
    }

    @Test
    @Order(6)
    void shouldStopAPodThatIsWaitingForData() {
        // Given
        String pod = "orders-1";
        ResourceCluster.await(pod + " to wait", () -> SHOP.run("logs", pod).contains("will clone"));

        // When: the image's stop signal, without the SIGKILL that ends a grace period. The
        // container's exit can end this command too.
        var _ = catchThrowable(() -> SHOP.run("exec", pod, "--", "sh", "-c", "kill -INT 1"));

        // Then
        ResourceCluster.await(
                pod + " to stop",
                () ->
                        SHOP.run("logs", "--previous", pod)
                                .contains("was stopped before PostgreSQL started"));
    }

    @Test
    @Order(7)
    void shouldRecoverALostClusterFromItsOwnBackups() {
        // When
        long began = System.nanoTime();
        ORDERS.edit("restore: { cluster: orders, optional: true }");
        ORDERS.awaitSettled();
        System.out.printf(
                "recovery from the repository: Healthy after %d s%n",
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began));

        // Then
        assertThat(ORDERS.sql("table steps")).containsExactly("before", "after");
        ORDERS.awaitCondition("BackedUp", "True");
    }

    @Test
    @Order(8)
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // A rolling restart and a second cluster.
    void shouldBackUpAndRestoreWithWalG() {
        // Given
        assumeTrue(
                SHOP.run("exec", "orders-0", "--", "ls", "/usr/local/bin")
                        .lines()
                        .anyMatch("wal-g"::equals),
                "no wal-g is on the PATH");
        Instant began = Instant.now();
        ORDERS.edit("restore: null, backup: { engine: wal-g, encryptionSecret: null }");
        ORDERS.awaitSettled();
        Kubectl.await(
                "a backup with WAL-G",
                () ->
                        ORDERS.condition("BackedUp").startsWith("True")
                                && Instant.parse(ORDERS.status().path("lastBackup").asText())
                                        .isAfter(began));
        ORDERS.sql("drop table steps");
        String time = writeAroundARecoveryTarget();

        // When
        COPY.create(
                "database: orders",
                "imageTag: extended",
                "restore: { namespace: shop, cluster: orders, secret: s3, prefix: eu, engine: wal-g, time: '"
                        + time
                        + "' }");
        COPY.awaitRecovered();

        // Then
        assertThat(COPY.sql("table steps")).containsExactly("before");
        lose(COPY);
    }

    @Test
    @Order(9)
    void shouldStopArchivingWhenTheSectionIsRemoved() {
        // When
        ORDERS.edit("restore: null, backup: null");
        ORDERS.awaitRecovered();

        // Then
        assertThat(ORDERS.sql("show archive_mode")).containsExactly("off");
        assertThat(SHOP.list("deployments", "")).isEmpty();
        assertThat(ORDERS.condition("BackedUp")).startsWith("False NotConfigured");
    }

    @Test
    @Order(10)
    void shouldInitializeAClusterWhoseOptionalRestoreFindsNothing() {
        // Given
        lose(ORDERS);
        TestBucket.describeTo(COPY, "revoked");
        COPY.create(
                "database: orders",
                "nodes: 2",
                "backup: { secret: s3, prefix: new }",
                "restore: { cluster: copy, optional: true }");
        awaitRefusal(COPY, "can be checked for earlier backups");

        // When
        TestBucket.describeTo(COPY, TestBucket.KEY);
        COPY.awaitCondition("BackedUp", "True");

        // Then
        assertThat(COPY.sql("select to_regclass('steps') is null")).containsExactly("t");
        assertThat(COPY.condition("Configured")).doesNotContain("restored");
    }

    /**
     * Commits one row before the returned time. After it, drops a table and commits another row.
     * Waits until all of that is archived.
     */
    private static String writeAroundARecoveryTarget() {
        ORDERS.sql("create table if not exists lost as select 'found' as value");
        ORDERS.sql("create table steps as select 'before' as step");
        String time =
                ORDERS.sql(
                                "set local timezone = 'Asia/Kolkata'; select to_json(clock_timestamp()) #>> '{}'")
                        .getFirst();
        ORDERS.sql("drop table lost");
        ORDERS.sql("insert into steps values ('after')");
        String primary = ORDERS.primary();
        String segment =
                ORDERS.psql(primary, "postgres", "select pg_walfile_name(pg_switch_wal() - 1)")
                        .getFirst();
        Kubectl.await(
                segment + " to be archived",
                () ->
                        ORDERS.psql(
                                        primary,
                                        "postgres",
                                        "select last_archived_wal >= '"
                                                + segment
                                                + "' from pg_stat_archiver")
                                .contains("t"));
        return time;
    }

    /** Deletes everything of a cluster except its backups. */
    private static void lose(ResourceCluster cluster) {
        cluster.delete();
        cluster.kubectl()
                .run(
                        "delete",
                        "persistentvolumeclaims,secrets",
                        "--selector=" + cluster.selector());
    }
}
