package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Deletes Secrets and volumes. {@link OperatorApiIT} runs this class. */
abstract class OperatorSecretsTest extends OperatorApiFixture {

    @Test
    @Order(0)
    void shouldAddMissingAnnotationsToKeptObjectsWithTheChartsPermissions() {
        // Given: objects that outlived their resource may lack the protection from ArgoCD's pruning
        String[] annotations = {
            "get",
            "secret/orders-passwords",
            "persistentvolumeclaim/data-orders-0",
            "--output=jsonpath={.items[*].metadata.annotations.argocd\\.argoproj\\.io/sync-options}"
        };
        LAB.stopOperator();
        ORDERS.kubectl()
                .run("annotate", "secrets,pvc", "--all", "argocd.argoproj.io/sync-options-");

        // When
        LAB.startOperator();

        // Then
        ResourceCluster.await(
                "the annotations",
                () -> ORDERS.kubectl().run(annotations).matches("(Prune=\\S+\\s*){2}"));
        ORDERS.awaitCondition("Accepted", "True");
    }

    @Test
    @Order(1)
    void shouldRestoreCertificatesAndSharedPasswordsEvenWhileAnEditIsRefused() {
        // Given
        String uri = ORDERS.secret("app", "uri");
        String password = ORDERS.secret("passwords", "pgbaton");
        List<String> secrets =
                ORDERS.kubectl().list("secrets", ORDERS.selector()).stream()
                        .map(OperatorApiFixture::name)
                        .toList();
        ORDERS.kubectl()
                .run(
                        "delete",
                        "secret",
                        "orders-postgres-tls",
                        "orders-pgbouncer-tls",
                        "orders-app",
                        "orders-postgres-setup");
        SYSTEM.run("delete", "secret", "pgbaton-control-passwords");

        // When
        ORDERS.edit("parameters: { wal_level: minimal }");
        ORDERS.awaitCondition("Accepted", "False InvalidSpec");

        // Then
        assertThat(ORDERS.secret("postgres-tls", "ca.crt")).isEqualTo(LAB.secret("etcd", "ca.crt"));
        assertThat(LAB.secret("control-passwords", ORDERS.id() + ".pgbaton")).isEqualTo(password);
        ORDERS.edit("parameters: null");
        ORDERS.awaitCondition("Accepted", "True");
        assertThat(ORDERS.kubectl().list("secrets", ORDERS.selector()))
                .map(OperatorApiFixture::name)
                .isEqualTo(secrets);
        assertThat(ORDERS.secret("app", "uri")).isEqualTo(uri);
    }

    @Test
    @Order(2)
    void shouldReplaceLostPasswordsOnRequestAndHandThemOutTogether() {
        // Given
        String old = ORDERS.secret("passwords", "pgbaton");
        String uri = ORDERS.secret("app", "uri");
        ORDERS.kubectl().run("delete", "secret", "orders-passwords", "orders-app");
        ORDERS.edit("parameters: { max_connections: 300, max_worker_processes: 4 }");
        ORDERS.awaitCondition("Accepted", "False PasswordsMissing");

        // When: the edit is refused, so the primary cannot get the new passwords yet
        ORDERS.kubectl().run("annotate", "batoncluster", "orders", "pgbaton.io/new-passwords=yes");
        ORDERS.awaitCondition("Accepted", "False LimitsConflict");

        // Then
        assertThat(controlPasswords()).containsOnly(old);
        ORDERS.edit("parameters: null");
        ORDERS.awaitCondition("Accepted", "True");
        assertThat(controlPasswords())
                .containsOnly(ORDERS.secret("passwords", "pgbaton"))
                .doesNotContain(old);
        assertThat(ORDERS.secret("app", "uri")).isEqualTo(uri);
    }

    @Test
    @Order(3)
    void shouldReplaceALostAuthorityOnlyOnRequest() {
        // Given
        String authority = ORDERS.secret("app", "ca.crt");
        String certificate = ORDERS.secret("postgres-tls", "tls.crt");
        LAB.stopOperator();

        // When
        SYSTEM.run("delete", "secret", "pgbaton-authority", "pgbaton-token");
        LAB.startOperator();

        // Then
        ORDERS.awaitCondition(
                "Accepted",
                "False AuthorityMissing: Secret pgbaton-system/pgbaton-authority is missing");
        awaitPrimary(ORDERS, "orders-0");
        assertThat(List.of(ORDERS.secret("app", "ca.crt"), LAB.secret("etcd", "ca.crt")))
                .containsOnly(authority);
        assertThat(SYSTEM.run("get", "events", "--field-selector=type=Warning"))
                .contains("TokenReplaced");

        // When
        SYSTEM.run("annotate", "deploy/operator", "pgbaton.io/authority=new");

        // Then
        ORDERS.awaitCondition("Accepted", "True");
        assertThat(ORDERS.secret("app", "ca.crt"))
                .endsWith(authority)
                .isNotEqualTo(authority)
                .isEqualTo(LAB.secret("etcd", "ca.crt"));
        assertThat(ORDERS.secret("postgres-tls", "tls.crt")).isEqualTo(certificate);
    }

    @Test
    @Order(4)
    void shouldReportThatThePrimarysVolumeIsLost() {
        // Given
        LAB.stopKubelets();

        // When
        ORDERS.kubectl().run("delete", "pvc", "data-orders-0");
        ORDERS.kubectl().run("delete", "pod", "orders-0", "--force");

        // Then
        ORDERS.awaitCondition("Configured", "False VolumeLost");
        assertThat(setupFiles()).contains("nodes");
    }

    /** Returns the control role's password as the cluster's pods and the coordinators have it. */
    private static List<String> controlPasswords() {
        return List.of(
                ORDERS.secret("mounted-passwords", "pgbaton"),
                LAB.secret("control-passwords", ORDERS.id() + ".pgbaton"));
    }
}
