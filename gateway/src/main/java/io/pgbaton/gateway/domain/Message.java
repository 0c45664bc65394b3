package io.pgbaton.gateway.domain;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.Envelope;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;

/**
 * A notification to a receiver that an alert is firing or resolved.
 *
 * @param path the alert's etcd key relative to the prefix of all alerts, starting with the
 *     cluster's name
 * @param alert the firing alert or, if it is resolved, the alert as last delivered to the receiver
 * @param over whether the alert is resolved
 */
public record Message(String path, FiringAlert alert, boolean over) {

    /** The name of the test alert that {@code pgbaton receivers test} sends. */
    public static final String SAMPLE = "test";

    /**
     * Returns whether this is a test alert. A user waits for its result, so it is sent even to a
     * URL that has responded with status 410.
     */
    public boolean testAlert() {
        return alert.alert().equals(SAMPLE);
    }

    /** Returns the name of the alert's cluster. */
    public String cluster() {
        return path.substring(0, path.indexOf('/'));
    }

    /**
     * Returns an ID that is the same for every attempt and every gateway, so that a receiver can
     * detect duplicates.
     */
    public String id() {
        String what = path + ' ' + alert.since() + ' ' + alert.severity() + ' ' + over;
        return UUID.nameUUIDFromBytes(what.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /**
     * Returns this notification as an event.
     *
     * @param now the time to use for a resolution, because the time at which an alert ends is not
     *     recorded
     */
    public Envelope event(Instant now) {
        return new Envelope(
                id(),
                "/pgbaton/gateway",
                over ? now : alert.since(),
                over
                        ? new AlertResolved(cluster(), alert.subject(), alert.alert(), now)
                        : new AlertOpened(
                                cluster(),
                                alert.subject(),
                                alert.alert(),
                                alert.severity(),
                                alert.text(),
                                alert.runbook(),
                                alert.since()));
    }
}
