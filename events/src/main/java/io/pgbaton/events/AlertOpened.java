package io.pgbaton.events;

import java.time.Instant;

/**
 * Published when an alert starts firing, because a condition needs an operator's attention.
 *
 * @param alert the alert's stable name, unique in combination with the subject
 * @param severity {@code info}, {@code warning} or {@code critical}
 * @param runbook the page that describes what to do, relative to docs/
 */
public record AlertOpened(
        String cluster,
        String subjectName,
        String alert,
        String severity,
        String text,
        String runbook,
        Instant at)
        implements Event {
    @Override
    public String subject() {
        return subjectName;
    }
}
