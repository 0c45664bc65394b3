package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.gateway.domain.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Formats an alert for Alertmanager's API v2, as Prometheus does: the alert expires after a few
 * minutes unless it is resent. Source: Alertmanager's manual, "Sending alerts".
 */
final class AlertmanagerAlert {

    /** The API path for posting alerts, relative to the URL of Alertmanager's web page. */
    static final String PATH = "/api/v2/alerts";

    private static final Duration EXPIRY = Duration.ofMinutes(5);

    private AlertmanagerAlert() {}

    static List<Map<String, Object>> of(Message message, Runbook runbook, Instant now) {
        FiringAlert alert = message.alert();
        Map<String, Object> reported = new LinkedHashMap<>();
        reported.put(
                "labels",
                Map.of(
                        "alertname",
                        alert.alert(),
                        "cluster",
                        message.cluster(),
                        "subject",
                        alert.subject(),
                        "severity",
                        alert.severity(),
                        "job",
                        "pgbaton"));
        Map<String, String> annotations = new LinkedHashMap<>();
        annotations.put("summary", alert.text());
        annotations.put("runbook", runbook.urlOrReference());
        String address = runbook.address();
        if (address != null) {
            annotations.put("runbook_url", address);
        }
        reported.put("annotations", annotations);
        reported.put("startsAt", alert.since().toString());
        reported.put("endsAt", (message.over() ? now : now.plus(EXPIRY)).toString());
        return List.of(reported);
    }
}
