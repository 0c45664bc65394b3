package io.pgbaton.operator.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebalancingTest {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final Instant NOW = Instant.EPOCH;
    private static final List<Pod> DOUBLED = List.of(pod("a", "h1"), pod("b", "h1"));

    private final Rebalancing rebalancing = new Rebalancing((_, _) -> true);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ssd | True    | ''                                                   | true
                    hdd | True    | ''                                                   | false
                    ssd | Unknown | ''                                                   | false
                    ssd | True    | unschedulable: true                                  | false
                    ssd | True    | taints: [{ key: gpu, effect: NoSchedule }]           | false
                    ssd | True    | taints: [{ key: gpu, effect: PreferNoSchedule }]     | true
                    ssd | True    | taints: [{ key: db, value: x, effect: NoSchedule }]  | true
                    """)
    void shouldMoveAPodOnlyIfAnotherHostAcceptsIt(
            String disk, String ready, String spec, boolean moved) {
        assertThat(
                        rebalancing
                                .next(DOUBLED, _ -> true, with(host("h2", disk, ready, spec)), NOW)
                                .isPresent())
                .isEqualTo(moved);
    }

    @Test
    void shouldTryOnceIfTheSchedulerPutsThePodBack() {
        // Given
        assertThat(next(rebalancing, DOUBLED, 0)).contains("a");
        assertThat(next(rebalancing, DOUBLED, 100)).contains("a");

        // When
        assertThat(next(rebalancing, List.of(pod("b", "h1")), 110)).isEmpty();

        // Then
        assertThat(next(rebalancing, List.of(pod("a2", "h1"), pod("b", "h1")), 9999)).isEmpty();
    }

    @Test
    void shouldContinueIfAPodWentToAHostThatWasUncordonedMeanwhile() {
        // Given
        assertThat(next(rebalancing, List.of(pod("a", "h1"), pod("b", "h1"), pod("c", "h1")), 0))
                .contains("a");

        // When
        List<Pod> pods = List.of(pod("a2", "h3"), pod("b", "h1"), pod("c", "h1"));

        // Then
        assertThat(next(rebalancing, pods, 1)).contains("b");
    }

    @Test
    void shouldMoveAgainAfterTheNextDrain() {
        // Given
        next(rebalancing, DOUBLED, 0);

        // When
        assertThat(next(rebalancing, List.of(pod("a2", "h2"), pod("b", "h1")), 1)).isEmpty();

        // Then
        assertThat(next(rebalancing, List.of(pod("a3", "h1"), pod("b", "h1")), 2)).contains("a3");
    }

    @Test
    void shouldCheckOnceAMinuteWhetherAVolumeFits() {
        // Given
        AtomicBoolean fits = new AtomicBoolean();
        Rebalancing pinned = new Rebalancing((_, _) -> fits.get());
        assertThat(next(pinned, DOUBLED, 0)).isEmpty();

        // When
        fits.set(true);

        // Then
        assertThat(next(pinned, DOUBLED, 59)).isEmpty();
        assertThat(next(pinned, DOUBLED, 60)).contains("a");
    }

    @Test
    void shouldMoveNothingWhileAPodIsNotReady() {
        // Given
        Pod unready = pod("b", "h1");
        unready.getStatus().setConditions(List.of());

        // Then
        assertThat(next(rebalancing, List.of(pod("a", "h1"), unready), 0)).isEmpty();
    }

    @Test
    void shouldKnowWhetherAHostHasRoomAndMatchesAnAffinity() {
        Host host = host("h2", "ssd", "True", "");
        assertThat(host.hasRoomFor(DOUBLED)).isTrue();
        assertThat(host.hasRoomFor(List.of(pod("a", "h1"), pod("b", "h1"), pod("c", "h1"))))
                .isFalse();
        assertThat(List.of("ssd", "hdd"))
                .map(value ->
                        YAML.unmarshal(
                                "nodeSelectorTerms: [{ matchExpressions: [{ key: disk, operator: In, values: [%s] }] }]"
                                        .formatted(value),
                                NodeSelector.class))
                .map(host::matches)
                .containsExactly(true, false);
    }

    private static Optional<String> next(Rebalancing rebalancing, List<Pod> pods, int second) {
        return rebalancing
                .next(pods, _ -> true, with(host("h2", "ssd", "True", "")), NOW.plusSeconds(second))
                .map(pod -> pod.getMetadata().getName());
    }

    private static Placement with(Host other) {
        return new Placement(Map.of("h1", host("h1", "ssd", "True", ""), "h2", other), List.of());
    }

    private static Host host(String name, String disk, String ready, String spec) {
        return new Host(
                YAML.unmarshal(
                        """
                        metadata: { name: %s, labels: { disk: %s } }
                        spec: { %s }
                        status: { allocatable: { cpu: 2, memory: 2Gi }, conditions: [{ type: Ready, status: "%s" }] }
                        """
                                .formatted(name, disk, spec, ready),
                        Node.class));
    }

    private static Pod pod(String name, String host) {
        return YAML.unmarshal(
                """
                metadata: { name: %1$s, uid: %1$s }
                spec:
                  nodeName: %2$s
                  nodeSelector: { disk: ssd }
                  tolerations: [{ key: db, operator: Exists }]
                  containers: [{ resources: { requests: { memory: 1Gi } } }]
                status: { conditions: [{ type: Ready, status: "True" }] }
                """
                        .formatted(name, host),
                Pod.class);
    }
}
