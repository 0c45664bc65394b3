package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.gateway.domain.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Formats an event for PagerDuty's Events API v2. A firing alert triggers an incident, and the
 * alert's end resolves it. Source: PagerDuty's manual, "Send an Alert Event", which also gives the
 * field length limits.
 */
final class PagerDutyEvent {

    /**
     * The default endpoint. A receiver can set another one, for example for a different service
     * region.
     */
    static final String ADDRESS = "https://events.pagerduty.com/v2/enqueue";

    private static final int MAX_KEY = 255;
    private static final int MAX_SUMMARY = 1024;

    private PagerDutyEvent() {}

    /**
     * Returns the event's JSON body.
     *
     * @param key the service's integration key
     */
    static Map<String, Object> of(Message message, Runbook runbook, String key) {
        Map<String, Object> event = new LinkedHashMap<>();
        event.put("routing_key", key);
        event.put("dedup_key", start("pgbaton/" + message.path(), MAX_KEY));
        event.put("event_action", message.over() ? "resolve" : "trigger");
        if (message.over()) {
            return event;
        }
        FiringAlert alert = message.alert();
        event.put("client", "pgbaton");
        event.put(
                "payload",
                Map.of(
                        "summary",
                        start(message.cluster() + ": " + alert.text(), MAX_SUMMARY),
                        "source",
                        message.cluster(),
                        "severity",
                        alert.severity(),
                        "timestamp",
                        alert.since().toString(),
                        "component",
                        alert.subject(),
                        "class",
                        alert.alert(),
                        "custom_details",
                        Map.of("what to do", runbook.urlOrReference())));
        String address = runbook.address();
        if (address != null) {
            event.put("links", List.of(Map.of("href", address, "text", "Runbook")));
        }
        return event;
    }

    private static String start(String text, int longest) {
        return text.length() <= longest ? text : text.substring(0, longest);
    }
}
