package io.pgbaton.lab.command;

import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.RecoveryAdvanced;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.operations.eventtext.EventLine;
import io.pgbaton.operations.eventtext.EventSummary;
import io.pgbaton.operations.eventtext.RepeatedReports;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prints events as they occur. Events from different services arrive a few milliseconds out of
 * order, so they are buffered briefly and sorted.
 */
final class EventPrinter implements FailoverDrill.Listener, AutoCloseable {
    private static final Duration MOMENT = Duration.ofMillis(150);

    private final List<Envelope> waiting = new ArrayList<>();
    private final Thread thread = Thread.ofVirtual().start(this::tell);
    private final RepeatedReports reports = new RepeatedReports();
    private final String intent;
    private final String result;
    private @Nullable Instant killed;
    private boolean done;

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
        Screen.say(
                "clients write through PgBouncer to %s (epoch %d); %s"
                        .formatted(primary, epoch, intent));
    }

    @Override
    public synchronized void killed(String primary, Instant at) {
        killed = at;
        Screen.detail("%+6d ms  %s %s".formatted(0, primary, result));
    }

    @Override
    public synchronized void heard(Envelope event) {
        waiting.add(event);
    }

    @Override
    public void close() throws InterruptedException {
        synchronized (this) {
            done = true;
        }
        thread.join();
    }

    private void tell() {
        boolean last;
        do {
            try {
                Thread.sleep(MOMENT.dividedBy(5));
            } catch (InterruptedException e) {
                return;
            }
            last = tellWhatIsOld();
        } while (!last);
    }

    /**
     * Prints the events that have been buffered long enough, and returns whether the printer is
     * finished.
     */
    private synchronized boolean tellWhatIsOld() {
        Instant kill = killed;
        if (kill == null) {
            return done;
        }
        Instant limit = done ? Instant.MAX : Instant.now().minus(MOMENT);
        waiting.sort(Comparator.comparing(Envelope::time));
        while (!waiting.isEmpty() && waiting.getFirst().time().isBefore(limit)) {
            Envelope next = waiting.removeFirst();
            if (!next.time().isBefore(kill) && reports.isNew(next)) {
                long after = Duration.between(kill, next.time()).toMillis();
                text(next.data())
                        .ifPresent(what -> Screen.detail("%+6d ms  %s".formatted(after, what)));
            }
        }
        return done;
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
