package io.pgbaton.gateway.webhook;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.gateway.domain.Message;
import io.pgbaton.operations.eventtext.CloudEventLine;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The body and headers of a notification's HTTP request.
 *
 * @param headers the format-specific headers; for CloudEvents, they include the Standard Webhooks
 *     signature
 */
record WebhookRequest(String body, Map<String, String> headers) {

    /**
     * Builds the request in the receiver's format, and signs it if that format has signatures.
     *
     * @param page the public URL of the gateway's web page; null if it is not configured
     * @throws UnusablePasswordFile if a secret file cannot be used
     */
    static WebhookRequest of(
            ReceiverSpec receiver, Message message, Instant now, @Nullable String page) {
        Runbook runbook = new Runbook(AlertKind.Page.locate(message.alert().runbook()), page);
        return switch (receiver.format()) {
            case CLOUDEVENTS -> cloudEvent(receiver, message, now);
            case SLACK -> json(SlackText.of(message, runbook));
            case PAGERDUTY -> json(PagerDutyEvent.of(message, runbook, key(receiver)));
            case ALERTMANAGER -> json(AlertmanagerAlert.of(message, runbook, now));
        };
    }

    private static WebhookRequest json(Object body) {
        return new WebhookRequest(Json.write(body), Map.of("Content-Type", "application/json"));
    }

    private static String key(ReceiverSpec receiver) {
        Path file = Objects.requireNonNull(receiver.secretFile());
        return PasswordFile.read(file, "integration key").strip();
    }

    private static WebhookRequest cloudEvent(ReceiverSpec receiver, Message message, Instant now) {
        String body = CloudEventLine.of(message.event(now));
        List<String> signatures = new ArrayList<>();
        for (@Nullable Path file :
                new @Nullable Path[] {receiver.secretFile(), receiver.oldSecretFile()}) {
            if (file != null) {
                signatures.add(signature(file, message.id(), now, body));
            }
        }
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", "application/cloudevents+json; charset=utf-8");
        headers.put("webhook-id", message.id());
        headers.put("webhook-timestamp", Long.toString(now.getEpochSecond()));
        headers.put("webhook-signature", String.join(" ", signatures));
        return new WebhookRequest(body, headers);
    }

    private static String signature(Path file, String id, Instant now, String body) {
        String secret = PasswordFile.read(file, "secret");
        try {
            return new Webhook(secret).sign(id, now.getEpochSecond(), body);
        } catch (EmptyWebhookSecretException
                | IllegalArgumentException
                | WebhookSigningException e) {
            throw new IllegalArgumentException(
                    file
                            + " does not contain a valid Standard Webhooks secret; use whsec_ followed by 32 random bytes in"
                            + " Base64, for example: echo whsec_$(openssl rand -base64 32) >"
                            + file,
                    e);
        }
    }
}
