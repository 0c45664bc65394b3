package io.pgbaton.coordinator.context;

import io.pgbaton.coordinator.recovery.EventSink;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.Event;
import io.pgbaton.operations.alerts.AlertBoard;
import java.time.Clock;

/** Routes a decider's alerts to etcd, and all other events to the event publisher. */
public record AlertRouter(AlertBoard alerts, EventSink events, Clock clock) implements EventSink {

    @Override
    public void publish(Event event) {
        if (event instanceof AlertOpened opened) {
            alerts.open(opened);
        } else {
            events.publish(event);
        }
    }

    @Override
    public void clearAlert(String subject, String alert) {
        alerts.clear(subject, alert, clock.instant());
    }
}
