package io.pgbaton.gateway.page;

import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.EventType;
import io.pgbaton.operations.eventtext.EventLine;
import io.pgbaton.operations.eventtext.EventSummary;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.Headline;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All data that the web page shows.
 *
 * @param gateway the name of the gateway that sends the data
 * @param etcd whether etcd is reachable
 * @param kafka whether Kafka is reachable; if not, the events are out of date
 * @param clusters the clusters, those in the worst state first
 * @param events the latest events, newest first
 */
public record Page(
        Instant at,
        String gateway,
        boolean etcd,
        boolean kafka,
        List<Card> clusters,
        List<ReceiverLine> receivers,
        List<Line> events) {

    /** Returns a copy with only the data of the selected clusters, and without the receivers. */
    public Page restrictedTo(Predicate<String> visible) {
        return new Page(
                at,
                gateway,
                etcd,
                kafka,
                clusters.stream().filter(card -> visible.test(card.status().cluster())).toList(),
                List.of(),
                events.stream().filter(line -> visible.test(line.cluster())).toList());
    }

    /**
     * The section of the page for one cluster.
     *
     * @param outlook sentences that say which components must not fail now, and which standby would
     *     replace the primary
     * @param lag each node's replication lag in seconds, one value per minute; null for a minute in
     *     which it was unknown
     * @param recovery the failover or switchover in progress, or else the latest one
     */
    public record Card(
            Headline headline,
            List<String> outlook,
            Map<String, List<@Nullable Double>> lag,
            ClusterStatus status,
            @Nullable Recovery recovery) {

        public static Card of(
                ClusterStatus status,
                Map<String, List<@Nullable Double>> lag,
                @Nullable Recovery recovery) {
            FailureForecast forecast = status.outlook();
            return new Card(
                    Headline.of(status),
                    forecast == null ? List.of() : forecast.describe(),
                    lag,
                    status,
                    recovery);
        }
    }

    /** A {@link Journal} without the fields that only a decider needs. */
    public record Recovery(
            long epoch,
            String kind,
            String from,
            @Nullable String to,
            String phase,
            boolean over,
            String reason,
            Instant began,
            List<Journal.Step> steps) {

        public static Recovery of(Journal journal) {
            Journal.Candidate candidate = journal.candidate();
            return new Recovery(
                    journal.epoch().number(),
                    journal.kind().name(),
                    journal.oldPrimary(),
                    candidate == null ? null : candidate.node(),
                    journal.phase().name(),
                    journal.phase().terminal(),
                    journal.reason(),
                    journal.began(),
                    journal.steps());
        }
    }

    /**
     * An alert receiver and its delivery status.
     *
     * @param trouble why delivery fails; null if it does not
     */
    public record ReceiverLine(
            String name, String format, @Nullable Instant since, @Nullable String trouble) {}

    /**
     * An event in readable form.
     *
     * @param text a one-sentence summary
     * @param detail the full content of the event
     */
    public record Line(
            String id, Instant time, String cluster, String type, String text, String detail) {

        /**
         * Returns the line for an event, or empty if the event is one step of an operation that is
         * shown as a whole.
         */
        public static Optional<Line> of(Envelope envelope) {
            Event event = envelope.data();
            return EventSummary.of(event)
                    .map(text ->
                            new Line(
                                    envelope.id(),
                                    envelope.time(),
                                    event.cluster(),
                                    EventType.of(event).type().substring("io.pgbaton.".length()),
                                    text,
                                    event.subject() + ": " + EventLine.description(event)));
        }
    }
}
