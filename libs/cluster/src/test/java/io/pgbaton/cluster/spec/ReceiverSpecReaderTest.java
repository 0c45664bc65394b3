package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiverSpecReaderTest {

    private static final String FILE =
            """
            apiVersion: pgbaton.io/v1
            kind: Receiver
            metadata: { name: on-call }
            spec:
              format: cloudevents
              urlFile: /etc/pgbaton/on-call.url
              secretFile: /etc/pgbaton/on-call.secret
              clusters: [orders]
            """;

    @Test
    void shouldReadAReceiver() {
        // When
        ReceiverSpec receiver = ReceiverSpecReader.read(FILE, "on-call.yaml");

        // Then
        assertThat(receiver)
                .isEqualTo(
                        new ReceiverSpec(
                                "on-call",
                                ReceiverSpec.Format.CLOUDEVENTS,
                                Path.of("/etc/pgbaton/on-call.url"),
                                Path.of("/etc/pgbaton/on-call.secret"),
                                null,
                                List.of("orders")));
        assertThat(DocumentKind.of(FILE)).isEqualTo(DocumentKind.RECEIVER);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kind: Receiver | kind: Reciever | on-call.yaml:2: kind: \"Reciever\" is not known to this version of"
                        + " pgbaton; use Cluster or Receiver; did you mean Receiver?",
                "name: on-call | name: On Call | on-call.yaml:3: metadata.name: \"On Call\" is not valid",
                "format: cloudevents | format: teams | on-call.yaml:5: spec.format: \"teams\" is unknown",
                "format: cloudevents | format: slack | on-call.yaml:7: spec.secretFile: Slack does not verify signatures",
                "format: cloudevents | format: alertmanager | on-call.yaml:7: spec.secretFile: Alertmanager does not verify",
                "secretFile: | # secretFile: | on-call.yaml:5: spec.secretFile: is missing; it has no default",
                "urlFile: /etc | urlFile: https://example.com | on-call.yaml:6: spec.urlFile: \"https://example.com",
                "urlFile: | urlfile: | on-call.yaml:6: spec.urlfile: unknown key; did you mean urlFile?",
                "[orders] | [] | on-call.yaml:8: spec.clusters: is empty; remove the key to receive the alerts of all clusters",
                "clusters: | cluster: | on-call.yaml:8: spec.cluster: unknown key; did you mean clusters?",
            })
    void shouldReportErrorsWithTheirLocation(String right, String wrong, String output) {
        assertThatThrownBy(
                        () -> ReceiverSpecReader.read(FILE.replace(right, wrong), "on-call.yaml"))
                .isInstanceOf(InvalidSpec.class)
                .hasMessageContaining(output);
    }

    /** PagerDuty uses the same URL for all customers. */
    @Test
    void shouldNeedNoAddressForPagerDuty() {
        // Given
        String file =
                FILE.replace("format: cloudevents", "format: pagerduty")
                        .replaceAll(" *urlFile.*\n", "");

        // When
        ReceiverSpec receiver = ReceiverSpecReader.read(file, "on-call.yaml");

        // Then
        assertThat(receiver.urlFile()).isNull();
        assertThat(receiver.secretFile()).isEqualTo(Path.of("/etc/pgbaton/on-call.secret"));
    }

    @Test
    void shouldIgnoreWhatALaterVersionHasAdded() {
        // When
        ReceiverSpec receiver = ReceiverSpecReader.readStored(FILE + "  quiet: 22:00-06:00\n");

        // Then
        assertThat(receiver.name()).isEqualTo("on-call");
    }
}
