package io.pgbaton.lab.command;

import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.RecoveryAdvanced;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.operations.eventtext.EventLine;
import io.pgbaton.operations.eventtext.EventSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prints the timeline of a drill when it is closed. Events from different services arrive out of
 * order, and several services may report the same one.
 */
final class EventPrinter implements FailoverDrill.Listener, AutoCloseable {

    private final List<Envelope> events = new ArrayList<>();
    private final String intent;
    private final String result;
    private @Nullable Instant killed;

    private EventPrinter(String intent, String result) {
        this.intent = intent;
        this.result = result;
    }

    /** Returns a printer for a drill that kills the primary's host. */
    static EventPrinter ofFailover() {
        return new EventPrinter("killing its host", "was killed");
    }

    /** Returns a printer for a drill that requests a switchover. */
    static EventPrinter ofSwitchover() {
        return new EventPrinter("requesting a switchover", "was asked to switch over");
    }

    @Override
    public void before(String primary, long epoch) {
        Screen.print(
                "clients write through PgBouncer to %s (epoch %d); %s"
                        .formatted(primary, epoch, intent));
    }

    @Override
    public synchronized void killed(String primary, Instant at) {
        killed = at;
        Screen.detail("%+6d ms  %s %s".formatted(0, primary, result));
    }

    @Override
    public synchronized void received(Envelope event) {
        events.add(event);
    }

    @Override
    public synchronized void close() {
        if (killed != null) {
            timeline(killed, events).forEach(Screen::detail);
        }
    }

    /** Returns one line for each distinct event since the start, in the order of their times. */
    private static List<String> timeline(Instant start, List<Envelope> events) {
        Map<String, Instant> first = new LinkedHashMap<>();
        events.stream()
                .filter(event -> !event.time().isBefore(start))
                .sorted(Comparator.comparing(Envelope::time))
                .forEach(e -> text(e.data()).ifPresent(text -> first.putIfAbsent(text, e.time())));
        return first.entrySet().stream()
                .map(line ->
                        "%+6d ms  %s"
                                .formatted(
                                        Duration.between(start, line.getValue()).toMillis(),
                                        line.getKey()))
                .toList();
    }

    /**
     * Returns an event's text as on the web page. Recovery steps are also included, to show where
     * the time is spent.
     */
    private static Optional<String> text(Event event) {
        return event instanceof RecoveryAdvanced step
                ? Optional.of(EventLine.description(step))
                : EventSummary.of(event);
    }
}
