package io.pgbaton.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.pgbaton.operations.pod.PodReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PodResultsTest {

    private static final Pod POD =
            new KubernetesSerialization()
                    .unmarshal(
"""
metadata: { name: n0, uid: u1 }
status: { containerStatuses: [{ ready: false, lastState: { terminated: { exitCode: 78, message: backups exist } } }] }
""",
                            Pod.class);

    @Test
    void shouldIgnoreAReportOnAnotherVersionOfTheScript() {
        // Given
        PodResults results =
                results(false, Map.of(PodReport.DATABASES, new PodReport("v1", "", null)));

        // Then
        assertThat(results.condition(true, "v1").status()).isEqualTo("True");
        assertThat(results.condition(true, "v2").status()).isEqualTo("Unknown");
        assertThat(results.condition(true, null).status()).isEqualTo("Unknown");
    }

    @Test
    void shouldForgetRejectedSettingsWhenTheResourceOrThePodChanges() {
        assertThat(
                        results(false, Map.of("n0", new PodReport("u1", "no such file", null)))
                                .rejectedSettings()
                                .orElseThrow())
                .contains("n0", "no such file");
        assertThat(
                        results(true, Map.of("n0", new PodReport("u1", "no such file", null)))
                                .rejectedSettings())
                .isEmpty();
        assertThat(
                        results(false, Map.of("n0", new PodReport("u0", "no such file", null)))
                                .rejectedSettings())
                .isEmpty();
    }

    @Test
    void shouldShowWhyTheDatabaseWasNotCreated() {
        assertThat(results(false, Map.of()).condition(false, "v1"))
                .isEqualTo(Finding.no("NotInitialized", "backups exist"));
    }

    private static PodResults results(boolean changed, Map<String, PodReport> reports) {
        return new PodResults(
                List.of(POD),
                new PodGroup(
                        1,
                        true,
                        List.of(new PodGroup.Member("n0", false, false, false, changed, changed))),
                reports);
    }
}
