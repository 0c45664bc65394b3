package io.pgbaton.cluster.spec;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * A schedule in crontab(5) syntax, without the command, evaluated in a time zone. A time that is
 * skipped when the clocks go forward is postponed by the length of the gap. A time that occurs
 * twice is due only the first time.
 *
 * @param cron minute, hour, day of month, month, day of week
 */
public record Schedule(String cron, ZoneId zone) {

    private static final CronParser PARSER =
            new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

    private static final Instant ANY = Instant.parse("2026-01-01T00:00:00Z");

    /**
     * Validates the five cron fields.
     *
     * @throws IllegalArgumentException if they are invalid, or describe a time that never occurs
     */
    public Schedule {
        Optional<ZonedDateTime> next;
        try {
            next = executions(cron).nextExecution(ANY.atZone(ZoneOffset.UTC));
        } catch (RuntimeException e) {
            // The parser throws several types of exception for invalid input.
            throw new IllegalArgumentException(cron + " is not a valid cron schedule", e);
        }
        if (next.isEmpty()) {
            throw new IllegalArgumentException(cron + " specifies a time that never occurs");
        }
    }

    /**
     * Returns the latest due time that is after {@code served} and not after {@code now}; empty if
     * there is none.
     */
    public Optional<Instant> latestDueBetween(Instant served, Instant now) {
        ExecutionTime executions = executions(cron);
        Optional<ZonedDateTime> last = executions.lastExecution(localTimeAsUtc(now).plusNanos(1));
        while (last.isPresent() && instant(last.get()).isAfter(now)) {
            last = executions.lastExecution(last.get());
        }
        return last.map(this::instant).filter(due -> due.isAfter(served));
    }

    /** Returns the first due time after the given instant. */
    public Instant nextDueAfter(Instant moment) {
        ExecutionTime executions = executions(cron);
        ZonedDateTime next = executions.nextExecution(localTimeAsUtc(moment)).orElseThrow();
        while (!instant(next).isAfter(moment)) {
            next = executions.nextExecution(next).orElseThrow();
        }
        return instant(next);
    }

    private static ExecutionTime executions(String cron) {
        return ExecutionTime.forCron(PARSER.parse(cron));
    }

    /**
     * Returns the zone's local time labeled as UTC, because the cron library mishandles daylight
     * saving time changes.
     */
    private ZonedDateTime localTimeAsUtc(Instant moment) {
        return moment.atZone(zone).toLocalDateTime().atZone(ZoneOffset.UTC);
    }

    private Instant instant(ZonedDateTime shown) {
        return shown.toLocalDateTime().atZone(zone).toInstant();
    }
}
