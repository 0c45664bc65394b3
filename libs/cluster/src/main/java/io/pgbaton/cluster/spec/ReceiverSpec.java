package io.pgbaton.cluster.spec;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A receiver to which the gateway sends alerts, as declared by a {@code kind: Receiver} file.
 *
 * @param urlFile the file on the gateway's hosts that contains the URL, which is secret because it
 *     is enough to post messages; null for the format's standard URL
 * @param secretFile the file with the secret for signing messages, or with PagerDuty's key; null if
 *     the format uses none
 * @param oldSecretFile the file with the previous secret, with which messages are also signed while
 *     the receiver changes to the new one
 * @param clusters the clusters whose alerts are sent; empty for all
 */
public record ReceiverSpec(
        String name,
        Format format,
        @Nullable Path urlFile,
        @Nullable Path secretFile,
        @Nullable Path oldSecretFile,
        List<String> clusters) {

    /** The message format that the receiver expects. */
    public enum Format {
        CLOUDEVENTS,
        SLACK,
        PAGERDUTY,
        /** Prometheus Alertmanager, which expires an alert unless it is sent repeatedly. */
        ALERTMANAGER
    }

    public ReceiverSpec {
        clusters = List.copyOf(clusters);
    }

    /** Returns whether this receiver gets the alerts of the given cluster. */
    public boolean receivesAlertsOf(String cluster) {
        return clusters.isEmpty() || clusters.contains(cluster);
    }
}
