package io.pgbaton.coordinator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureDomainsTest {

    @Test
    void shouldNameTheZoneOnlyIfTheClusterSpansSeveral() {
        assertThat(
                        KubernetesPods.failureDomains(
                                "pg0", List.of(pod("pg0", "n1", "a"), pod("pg1", "n2", "b"))))
                .containsExactly("host/n1", "zone/a");
        assertThat(
                        KubernetesPods.failureDomains(
                                "pg0", List.of(pod("pg0", "n1", "a"), pod("pg1", "n2", "a"))))
                .containsExactly("host/n1");
    }

    @Test
    void shouldNameNothingWithoutAScheduledPod() {
        Pod pending =
                new PodBuilder()
                        .withNewMetadata()
                        .withName("pg0")
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .build();
        assertThat(KubernetesPods.failureDomains("pg0", List.of(pending))).isEmpty();
        assertThat(KubernetesPods.failureDomains("pg1", List.of(pending))).isEmpty();
    }

    private static Pod pod(String name, String host, String zone) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels("topology.kubernetes.io/zone", zone)
                .endMetadata()
                .withNewSpec()
                .withNodeName(host)
                .endSpec()
                .build();
    }
}
