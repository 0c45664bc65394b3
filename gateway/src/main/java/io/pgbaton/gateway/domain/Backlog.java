package io.pgbaton.gateway.domain;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.spec.ReceiverSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Computes the notifications that are still due to a receiver: the difference between the firing
 * alerts and those that it was notified of. An alert that fired and was resolved while nothing
 * could be delivered is therefore never sent, but a resolution that happened while no gateway ran
 * is.
 */
public final class Backlog {

    private Backlog() {}

    /**
     * Returns the pending notifications: resolutions first, then firing alerts, each with the
     * oldest first.
     *
     * @param firing the firing alerts of all clusters, by path
     * @param reported the alerts as last delivered to the receiver, by path
     * @param forgotten whether the delivered alert with this path expires at the receiver and must
     *     be resent
     */
    public static List<Message> of(
            ReceiverSpec receiver,
            Map<String, FiringAlert> firing,
            Map<String, FiringAlert> reported,
            Predicate<String> forgotten) {
        List<Message> messages = new ArrayList<>();
        reported.forEach((path, alert) -> {
            if (!firing.containsKey(path)) {
                messages.add(new Message(path, alert, true));
            }
        });
        firing.forEach((path, alert) -> {
            Message message = new Message(path, alert, false);
            if (receiver.receivesAlertsOf(message.cluster())
                    && (needsNotification(alert, reported.get(path)) || forgotten.test(path))) {
                messages.add(message);
            }
        });
        messages.sort(
                Comparator.comparing((Message message) -> !message.over())
                        .thenComparing(message -> message.alert().since()));
        return messages;
    }

    /**
     * Returns whether an alert is new, has fired again or has changed its severity. A changed text
     * alone causes no notification.
     */
    private static boolean needsNotification(FiringAlert alert, @Nullable FiringAlert reported) {
        return reported == null
                || !reported.since().equals(alert.since())
                || !reported.severity().equals(alert.severity());
    }
}
