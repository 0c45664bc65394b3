package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Follows docs/operate/change-data-capture.md with a BatonCluster of PostgreSQL 19, which needs no
 * higher wal_level. {@link OperatorTest} runs this class.
 */
abstract class OperatorCaptureTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();
    private static final Pattern INSERT = Pattern.compile("INSERT: id\\[integer\\]:(\\d+)");

    @BeforeAll
    static void create() {
        ResourceCluster.createNamespaces("shop");
        ORDERS.create(
                "database: orders",
                "postgres: 19",
                "imageTag: versions",
                "roles: [{ name: capture, replication: true }]",
                "parameters: { hot_standby_feedback: \"on\", sync_replication_slots: \"on\" }");
        ORDERS.awaitSettled();
        ORDERS.sql("create table changed (id serial primary key)");
        ORDERS.psql(
                ORDERS.primary(),
                ORDERS.secret("role-capture", "direct-uri"),
                "select pg_create_logical_replication_slot('consumer', 'test_decoding', failover => true)");
        SHOP.run("apply", "--filename=kubernetes/consumer.yaml");
    }

    @AfterAll
    static void delete() {
        ResourceCluster.deleteNamespaces("shop");
    }

    @Test
    void shouldMissNoChangeAfterASwitchoverAnEvictionAndAFailover() {
        awaitSynchronized();
        ORDERS.switchOverTo(ORDERS.primary().equals("orders-0") ? "orders-1" : "orders-0");
        awaitSynchronized();
        SHOP.run("delete", "pod", ORDERS.primary());
        ORDERS.awaitSettled();
        awaitSynchronized();
        ORDERS.crashPrimary();
        ORDERS.awaitRecovered();
        awaitSynchronized();

        List<String> rows = ORDERS.sql("select id from changed");
        ResourceCluster.await(
                "the consumer to receive " + rows, () -> received().containsAll(rows));
        assertThat(received()).isSubsetOf(rows);
    }

    private static void awaitSynchronized() {
        ResourceCluster.await(
                "the slot to be synchronized",
                () -> {
                    ORDERS.sql("insert into changed default values");
                    return ChartRelease.pgbaton("--cluster", ORDERS.id(), "status")
                            .matches("(?s).*consumer +synchronized.*");
                });
        ORDERS.sql("insert into changed default values");
    }

    private static List<String> received() {
        return INSERT.matcher(SHOP.run("exec", "consumer", "--", "cat", "/tmp/changes"))
                .results()
                .map(row -> row.group(1))
                .toList();
    }
}
