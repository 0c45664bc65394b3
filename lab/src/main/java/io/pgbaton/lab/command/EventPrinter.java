package io.pgbaton.lab.command;

import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.RecoveryAdvanced;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.operations.news.EventLine;
import io.pgbaton.operations.news.RepeatedReports;
import io.pgbaton.operations.news.Story;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prints what happens as it does. Events of several services come out of order by a few
 * milliseconds, so each waits a moment for those that happened before it.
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

    /** For a drill that kills the primary's host. */
    static EventPrinter ofFailover() {
        return new EventPrinter("killing its whole host", "is dead");
    }

    /** For a drill that requests a switchover. */
    static EventPrinter ofSwitchover() {
        return new EventPrinter("requesting a switchover", "is asked to hand over");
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

    /** Returns whether all is told. */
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

    /** As the page tells it, and the steps, too: here it is told where the time goes. */
    private static Optional<String> text(Event event) {
        return event instanceof RecoveryAdvanced step
                ? Optional.of(EventLine.what(step))
                : Story.of(event);
    }
}
