package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.gateway.domain.Message;
import java.util.Map;

/**
 * Formats a notification as plain text for Slack. The text is escaped, because Slack parses
 * mentions and links even with formatting disabled. Source: Slack's manual, "Formatting text for
 * app surfaces", "Escaping text".
 */
final class SlackText {

    private SlackText() {}

    static Map<String, Object> of(Message message, Runbook runbook) {
        FiringAlert alert = message.alert();
        String about = alert.subject().equals(message.cluster()) ? "" : " " + alert.subject();
        String text =
                message.over()
                        ? "%s%s: %s is resolved (%s)"
                                .formatted(message.cluster(), about, alert.alert(), alert.text())
                        : "%s: %s%s: %s (%s; runbook: %s)"
                                .formatted(
                                        alert.severity(),
                                        message.cluster(),
                                        about,
                                        alert.text(),
                                        alert.alert(),
                                        runbook.urlOrReference());
        return Map.of("text", escaped(text), "mrkdwn", false);
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
