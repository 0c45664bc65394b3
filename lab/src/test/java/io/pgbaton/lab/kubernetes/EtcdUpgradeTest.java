package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Upgrades the kustomize manifests from Debian's etcd, which the images of version 0.4.0 had, to
 * the current image. Clients write throughout. The nodes must have the images built by {@code
 * ./pgbaton images --with-test-images}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-kustomize")
@Tag("on-kustomize")
class EtcdUpgradeTest {

    private static final String DEBIAN_VERSION = "3.5.16";
    private static final List<String> MEMBERS = List.of("etcd-0", "etcd-1", "etcd-2");
    private static final ClusterUnderLoad CLUSTER =
            ClusterUnderLoad.ofOverlay("lab/kubernetes/debian-etcd", "pgbaton-lab");
    private static final Kubectl KUBECTL = CLUSTER.kubectl();

    @BeforeAll
    static void deployWithDebiansEtcd() {
        CLUSTER.begin();
    }

    @AfterEach
    void noAcknowledgedWriteIsLost() {
        assertThat(CLUSTER.lost()).isEmpty();
    }

    @AfterAll
    static void remove() {
        CLUSTER.end();
    }

    @Test
    @Order(1)
    void shouldKeepMembersVolumesAndTopologyWhenEtcdIsUpgraded() throws IOException {
        // Given
        assertThat(statusOfMembers("Version")).containsOnly(DEBIAN_VERSION);
        List<String> memberIds = statusOfMembers("MemberID");
        List<String> volumes = volumes();
        String topology = topologyOn(MEMBERS.getFirst());
        String primary = CLUSTER.primary().name();
        assertThat(memberIds).doesNotHaveDuplicates();
        assertThat(volumes).doesNotHaveDuplicates();
        assertThat(topology).contains(primary);
        Instant began = Instant.now();

        // When
        KUBECTL.run("apply", "-k", "kubernetes/one-node");
        CLUSTER.awaitPods();

        // Then
        CLUSTER.awaitHealthy();
        CLUSTER.awaitWrites();
        assertThat(statusOfMembers("Version")).containsOnly(pinnedVersion());
        // A member that had lost its data would have joined again with a new ID.
        assertThat(statusOfMembers("MemberID")).isEqualTo(memberIds);
        assertThat(volumes()).isEqualTo(volumes);
        assertThat(MEMBERS.stream().map(EtcdUpgradeTest::topologyOn)).containsOnly(topology);
        assertThat(CLUSTER.primary().name()).isEqualTo(primary);
        assertThat(CLUSTER.clients().failedSince(began)).isEmpty();
    }

    @Test
    @Order(2)
    void shouldFailOverAfterTheUpgrade() {
        // Given
        CLUSTER.awaitHealthy();
        String before = CLUSTER.primary().name();

        // When
        CLUSTER.killPostmaster(before);

        // Then
        CLUSTER.awaitStandby(before);
    }

    private static String pinnedVersion() throws IOException {
        return firstGroup(
                "etcd/server/v3 v(\\S+)", Files.readString(Path.of("../release/etcd/go.mod")));
    }

    /** Returns one field of the status that each running member reports. */
    private static List<String> statusOfMembers(String field) {
        return MEMBERS.stream()
                .map(member -> etcdctl(member, "endpoint", "status", "--write-out=fields"))
                .map(status -> firstGroup("\"" + field + "\" : \"?([0-9.]+)", status))
                .toList();
    }

    private static List<String> volumes() {
        String identity = "--output=jsonpath={.metadata.uid} {.spec.volumeName}";
        return MEMBERS.stream()
                .map(member -> KUBECTL.run("get", "pvc", "data-" + member, identity))
                .toList();
    }

    private static String topologyOn(String member) {
        return etcdctl(
                member, "get", Key.clusterPrefix("orders") + "topology", "--print-value-only");
    }

    private static String etcdctl(String member, String... arguments) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "exec",
                                member,
                                "--",
                                "etcdctl",
                                "--endpoints=https://localhost:2379",
                                "--cacert=/run/secrets/tls/ca.crt",
                                "--cert=/run/secrets/tls/tls.crt",
                                "--key=/run/secrets/tls/tls.key",
                                "--dial-timeout=1m",
                                "--command-timeout=1m"));
        command.addAll(List.of(arguments));
        return KUBECTL.run(command.toArray(String[]::new));
    }

    private static String firstGroup(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }
}
