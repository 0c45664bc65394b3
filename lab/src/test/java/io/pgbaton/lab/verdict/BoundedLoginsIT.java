package io.pgbaton.lab.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.events.EventCodec;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan.Extra;
import io.pgbaton.lab.chaos.fault.Starvation;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.Certificates;
import io.pgbaton.lab.server.Secrets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that pgbaton's logins do not prolong the overload of a node. TLS makes them slowest. */
@Tag("long-detection")
class BoundedLoginsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /**
     * The sockets that the services may have to one node. Each of three monitors has a probe, a
     * login beside it, a heartbeat and a test login. The decider has two connections in advance,
     * and a few checks.
     */
    private static final int MOST_SOCKETS = 3 * 4 + 2 + 6;

    private static Lab lab;
    private static EtcdJsonClient etcd;
    private static HttpClient http;

    private Topology before;

    @BeforeAll
    static void startLab() {
        lab =
                Lab.builder()
                        .withoutPools(3)
                        .coordinators(2)
                        .with(Extra.TLS)
                        .with(Extra.TLS_TO_NODES)
                        .start();
        http =
                HttpClient.newBuilder()
                        .sslContext(lab.certificates().files(Certificates.COMMAND).context())
                        .build();
        etcd = new EtcdJsonClient(lab);
        LabAdoption.adopt(lab, "0s");
    }

    @AfterAll
    static void stopLab() {
        lab.close();
        http.close();
    }

    @BeforeEach
    void awaitHealth() {
        Health.await(lab);
        LabAdoption.cli(lab, "status", "--wait", "50s");
        before = etcd.get(Key.topology(LabClusterFile.CLUSTER)).orElseThrow();
    }

    @Test
    void shouldNotAccumulateSocketsToAFrozenStandby() {
        assertSocketsStayLevel(standby());
    }

    @Test
    void shouldNotAccumulateSocketsToAFrozenPrimary() {
        LabAdoption.cli(lab, "hold", "--reason", "the frozen primary must remain the primary");
        try {
            assertSocketsStayLevel(before.primary());
        } finally {
            LabAdoption.cli(lab, "release");
        }
    }

    /** At this throttle a probe takes up to 2 s, and a login with TLS takes several periods. */
    @Test
    void shouldSeeAStarvedNodeAgainAfterItWasFrozen() {
        // Given
        String node = standby();
        try (Starvation starved = starve(node)) {
            starved.awaitPeriods(5);
            awaitOutcome(node, ProbeOutcome.ANSWERED);
        }
        lab.freeze(node);
        awaitMissedFor(node, Duration.ofSeconds(45), () -> {});

        // When
        try (Starvation _ = starve(node)) {
            // Then
            awaitOutcome(node, ProbeOutcome.ANSWERED);
        }
    }

    private static void assertSocketsStayLevel(String node) {
        // Given
        List<Long> counts = new CopyOnWriteArrayList<>();

        // When
        lab.freeze(node);
        try {
            awaitMissedFor(node, Duration.ofSeconds(45), () -> counts.add(socketsTo(node)));
        } finally {
            lab.thaw(node);
        }

        // Then
        System.out.println("sockets to " + node + ": " + counts);
        assertThat(counts)
                .allSatisfy(count -> assertThat(count).isBetween(1L, (long) MOST_SOCKETS));
        awaitOutcome(node, ProbeOutcome.ANSWERED);
    }

    private static Starvation starve(String node) {
        return new Starvation(lab, List.of(node), Duration.ofMillis(3), Duration.ofSeconds(2))
                .start();
    }

    private static void awaitMissedFor(String node, Duration time, Runnable eachSecond) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    eachSecond.run();
                    return observations(node).stream()
                            .allMatch(seen ->
                                    seen.missingMillis() != null
                                            && seen.missingMillis() >= time.toMillis());
                });
    }

    private static void awaitOutcome(String node, ProbeOutcome outcome) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(observations(node))
                                .extracting(NodeObserved::outcome)
                                .containsExactly(outcome, outcome, outcome));
    }

    private String standby() {
        return before.rule().voters().stream().sorted().findFirst().orElseThrow();
    }

    /** Counts the established connections to a node, apart from the standbys' WAL receivers. */
    private static long socketsTo(String node) {
        InetSocketAddress server = lab.node(node).addresses().getFirst();
        String peer = server.getHostString() + ":" + server.getPort();
        return Commands.run("ss", "-Htnp", "state", "established", "dst", peer)
                .lines()
                .filter(line -> !line.contains("postgres"))
                .count();
    }

    /** Returns each monitor's latest observation of a node. */
    private static List<NodeObserved> observations(String node)
            throws IOException, InterruptedException {
        String token = Files.readString(new Secrets(lab.run()).tokenFile()).strip();
        List<NodeObserved> all = new ArrayList<>();
        for (String monitor : List.of("127.0.0.51", "127.0.0.52", "127.0.0.53")) {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create("https://" + monitor + ":8081/observations"))
                            .header("Authorization", "Bearer " + token)
                            .build();
            HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(200);
            for (var seen : EventCodec.json().readTree(response.body()).get("nodes")) {
                all.add(EventCodec.json().treeToValue(seen, NodeObserved.class));
            }
        }
        return all.stream().filter(seen -> seen.node().equals(node)).toList();
    }
}
