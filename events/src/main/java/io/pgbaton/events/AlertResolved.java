package io.pgbaton.events;

import java.time.Instant;

/** Published when an alert that was announced by {@link AlertOpened} stops firing. */
public record AlertResolved(String cluster, String subjectName, String alert, Instant at)
        implements Event {
    @Override
    public String subject() {
        return subjectName;
    }
}
