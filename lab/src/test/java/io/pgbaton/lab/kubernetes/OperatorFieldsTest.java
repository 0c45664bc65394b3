package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.ResourceCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Tests the optional fields and the major upgrade on a cluster of its own. {@link OperatorApiIT}
 * runs this class.
 */
abstract class OperatorFieldsTest extends OperatorApiFixture {

    private static final ResourceCluster CLUSTER = LAB.orders("fields");
    private static final Kubectl KUBECTL = CLUSTER.kubectl();

    @BeforeAll
    static void create() {
        ChartRelease.createNamespace(KUBECTL);
        CLUSTER.create("postgres: 16", "parameters: { wal_level: logical }");
        CLUSTER.awaitCondition("Accepted", "True");
        await("the claims", () -> KUBECTL.list("pvc", "").size() == 3);
        LAB.adopt(CLUSTER, "orders-0");
        awaitPrimary(CLUSTER, "orders-0");
    }

    @AfterAll
    static void delete() {
        CLUSTER.delete();
    }

    @Test
    @Order(1)
    void shouldKeepTheNodePortAndAWithdrawnPoolWhenAServiceChanges() {
        // Given
        edit("services: { readWrite: { type: NodePort, annotations: { a: one } } }", "True");
        KUBECTL.run(
                "patch",
                "service",
                "orders-rw",
                "--patch=spec: { selector: { pgbaton.io/accepts-clients: 'yes' } }");
        JsonNode before = object("services", "orders-rw");

        // When
        edit("services: { readWrite: { annotations: { a: null, b: two } } }", "True");

        // Then
        JsonNode after = object("services", "orders-rw");
        assertThat(before.at("/spec/ports/0/nodePort").asInt()).isPositive();
        assertThat(after.path("spec")).isEqualTo(before.path("spec"));
        assertThat(after.at("/metadata/annotations").toString())
                .contains("\"b\":\"two\"")
                .doesNotContain("\"a\"");
    }

    @Test
    @Order(2)
    void shouldRefuseSettingsWithWhichNoPodCouldBeCreated() {
        edit("priorityClassName: missing", "False InvalidSpec: spec.priorityClassName");
        edit("priorityClassName: null, affinity: { nodeAfinity: {} }", "False Rejected");
        edit("affinity: null, postgres: 15", "False VersionLowered");
        edit("postgres: 16", "True");
        assertThatThrownBy(() ->
                        CLUSTER.edit("import: { secret: a }, restore: { cluster: a, secret: a }"))
                .hasMessageContaining("exclude each other");
    }

    @Test
    @Order(3)
    void shouldKeepASuperusersPasswordOutOfThePools() {
        // When
        edit("roles: [{ name: dba, superuser: true }]", "True");

        // Then
        assertThat(CLUSTER.secret("role-dba", "uri")).contains("@orders-primary.fields.svc:5432/");
        assertThat(CLUSTER.secret("pgbouncer-users", "users"))
                .contains("\"app\"")
                .doesNotContain("\"dba\"");
    }

    @Test
    @Order(4)
    void shouldRunTheNewSideAndProtectThePrimaryWhileAnUpgradeIsInProgress() throws IOException {
        // Given
        edit("postgres: 18", "True");
        assertThat(CLUSTER.secret("postgres-setup", "upgrade")).startsWith("18 ");

        // When
        store(upgrade());

        // Then
        CLUSTER.awaitCondition("Progressing", "True UpgradeBuilding");
        await("the new side's claims", () -> KUBECTL.list("pvc", "").size() == 6);
        assertThat(
                        object("pdb", "orders-upgrade")
                                .at("/spec/selector/matchExpressions/0/values")
                                .toString())
                .isEqualTo("[\"orders-0\"]");
        assertThat(
                        object("pdb", "orders")
                                .at("/spec/selector/matchExpressions/0/values")
                                .toString())
                .isEqualTo("[\"orders-1\",\"orders-2\"]");
        assertThat(CLUSTER.status().path("postgres").asInt()).isEqualTo(16);
        edit("nodes: 4", "False UpgradeInProgress");
        edit("nodes: 3", "True");
    }

    @Test
    @Order(5)
    void shouldRemoveTheNewSideButNotItsClaimsWhenTheVersionIsReverted() throws IOException {
        // When
        CLUSTER.edit("postgres: 16");
        CLUSTER.awaitCondition("Progressing", "True UpgradeRemoving");
        store(upgrade().withState(MajorUpgrade.State.OVER, null));

        // Then
        await(
                "the new side to be deleted",
                () -> CLUSTER.condition("Accepted").contains("data-orders-pg18-0"));
        assertThat(KUBECTL.run("get", "statefulsets,services,configmaps,pdb", "--output=name"))
                .doesNotContain("pg18", "upgrade");
    }

    @Test
    @Order(6)
    void shouldAskWhichVersionWasActiveIfEtcdIsLostDuringAnUpgrade() throws IOException {
        // Given
        edit("postgres: 18", "True");
        store(upgrade());
        await("the new side", () -> KUBECTL.list("statefulsets", "").size() == 3);
        LAB.etcdctl("del", "--prefix", Key.clusterPrefix(CLUSTER.id()));
        edit(
                "pgbouncer: { poolSize: 5 }",
                "False StateLost: etcd has lost its record during a major upgrade");

        // When
        KUBECTL.run("annotate", "batoncluster", "orders", "pgbaton.io/recover=18");

        // Then
        CLUSTER.awaitCondition("Accepted", "True");
        assertThat(KUBECTL.list("statefulsets", ""))
                .extracting(OperatorApiFixture::name)
                .containsExactly("orders-pg18", "orders-pool");
        assertThat(KUBECTL.list("pvc", "")).hasSize(6);
    }

    private static void edit(String fields, String accepted) {
        CLUSTER.edit(fields);
        CLUSTER.awaitCondition("Accepted", accepted);
    }

    private static JsonNode object(String kind, String name) {
        List<JsonNode> all = KUBECTL.list(kind, "");
        return all.stream().filter(object -> name(object).equals(name)).findAny().orElseThrow();
    }

    /** The operator starts an upgrade only for a healthy cluster, which needs real servers. */
    private static MajorUpgrade upgrade() throws IOException {
        String file =
                Json.mapper()
                        .readTree(
                                LAB.etcdctl(
                                        "get", "--print-value-only", Key.spec(CLUSTER.id()).path()))
                        .path("yaml")
                        .asText();
        return MajorUpgrade.request(
                "id",
                "test",
                Instant.now(),
                16,
                18,
                file.replaceAll("\"orders-(\\d)", "\"orders-pg18-$1"),
                "orders-pg18-0",
                "orders-0");
    }

    private static void store(MajorUpgrade upgrade) {
        LAB.etcdctl("put", Key.majorUpgrade(CLUSTER.id()).path(), Json.write(upgrade));
    }
}
