package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Follows docs/install/kubernetes-import.md, with a server of PostgreSQL 15 as the source. The
 * imports also cover new clusters of 15 and 16. {@link OperatorTest} runs this class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OperatorImportTest {

    private static final ResourceCluster COPY = ResourceCluster.of("shop", "copy");
    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();

    @BeforeAll
    static void startSource() throws IOException {
        ResourceCluster.createNamespaces("shop");
        SHOP.apply(Files.readString(Path.of("kubernetes/source.yaml")));
        SHOP.awaitRollout("statefulset/source");
    }

    @AfterAll
    static void delete() {
        ResourceCluster.deleteNamespaces("shop");
    }

    @Test
    @Order(1)
    void shouldNameWhatItCannotCopyAndThenRestoreADumpAsTheOwnerThroughAFailover() {
        // Given
        COPY.create(
                "postgres: 15",
                "imageTag: versions",
                "nodes: 2",
                "failover: { waitForPrimary: 0s }",
                "import: { secret: source }");
        COPY.awaitCondition("Ready", "False ImportFailed");
        assertThat(COPY.condition("Ready"))
                .contains("must be declared in spec.databases", ": pg_buffercache");
        assertThatThrownBy(() -> COPY.sql("create table early ()"))
                .hasMessageContaining("permission denied");

        // When: a lock on the source holds up the dump until the primary has failed
        SHOP.run(
                "exec",
                "source-0",
                "--",
                "sh",
                "-c",
                "psql shop -c 'lock items; select pg_sleep(3600)' >/dev/null 2>&1 &");
        COPY.edit("databases: [{ name: app, extensions: [pg_buffercache] }]");
        ResourceCluster.await(
                "the dump to wait",
                () ->
                        !onSource(
                                        "select pid from pg_stat_activity where application_name <> 'psql' and wait_event_type = 'Lock'")
                                .isEmpty());
        COPY.awaitCondition("Ready", "False Importing: Copying");
        failOver(COPY);
        onSource(
                "select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'PgSleep'");
        COPY.awaitCondition("Ready", "True");
        // PgBouncer repeats a failed login's error to the next client.
        ResourceCluster.await("the pool to log in again", () -> !COPY.sql("select 1").isEmpty());

        // Then
        assertThat(
                        COPY.sql(
                                "select count(*), (select who from restored), current_setting('server_version_num')::int / 10000 from items"))
                .containsExactly("1000|app|15");
        assertThat(COPY.sql("insert into items default values returning id"))
                .containsExactly("1001");
        assertThat(COPY.sql("table totals")).containsExactly("1000");
        COPY.delete();
    }

    @Test
    @Order(2)
    void shouldDropTheSlotWhenTheImportIsCanceled() {
        // Given
        follow(ORDERS);

        // When
        ORDERS.edit("import: null");
        ORDERS.awaitCondition("Ready", "True");

        // Then
        assertThat(onSource("select count(*) from pg_replication_slots")).containsExactly("0");
        assertThat(ORDERS.sql("create table items (); select count(*) from items"))
                .containsExactly("0");
        ORDERS.delete();
        SHOP.run("delete", "pvc,secret", "--selector=" + ORDERS.selector());
    }

    @Test
    @Order(3)
    void shouldFollowAPublicationThroughAFailover() {
        // Given
        follow(ORDERS);
        onSource("insert into items select from generate_series(1, 500)");
        failOver(ORDERS);
        onSource("delete from items where id <= 100");

        // When
        ORDERS.psql(ORDERS.primary(), "pgbaton_import", "delete from items where id = 1000");
        SHOP.run("annotate", "batoncluster", "orders", "pgbaton.io/complete-import=yes");
        ResourceCluster.await(
                "the missing row to be noticed",
                () ->
                        ORDERS.condition("Ready")
                                .contains("other row counts than on the source: public.items"));
        onSource("delete from items where id = 1000");
        ORDERS.awaitRecovered();

        // Then
        assertThat(ORDERS.sql("select count(*), min(id), (table totals) from items"))
                .containsExactly("1399|101|1399");
        assertThat(ORDERS.sql("insert into items default values returning id"))
                .containsExactly("1501");
        assertThat(onSource("select count(*) from pg_replication_slots")).containsExactly("0");
    }

    private static void failOver(ResourceCluster cluster) {
        ResourceCluster.await(
                "a failover to be possible",
                () ->
                        List.of("possible", "limited")
                                .contains(cluster.status().path("failover").asText()));
        String old = cluster.primary();
        SHOP.run(
                "exec",
                old,
                "--",
                "sh",
                "-c",
                "kill -QUIT $(head -n 1 /var/lib/postgresql/data/postmaster.pid)");
        ResourceCluster.await("a failover", () -> !List.of(old, "").contains(cluster.primary()));
    }

    private static void follow(ResourceCluster cluster) {
        cluster.create(
                "postgres: 16",
                "imageTag: versions",
                "databases: [{ name: app, extensions: [pg_buffercache] }]",
                "import: { secret: source, publication: everything }");
        cluster.awaitCondition("Ready", "False Importing: Following the publication");
    }

    private static List<String> onSource(String statement) {
        return ORDERS.psql("source-0", "shop", statement);
    }
}
