package io.pgbaton.cluster.domain.alert;

import java.time.Instant;

/**
 * A firing alert, as stored in etcd.
 *
 * @param subject the name of the node, pool or cluster that the alert is about
 * @param alert the alert's stable name, unique in combination with the subject
 * @param severity {@code info}, {@code warning} or {@code critical}
 * @param runbook the page that describes what to do, below the gateway's /docs/
 * @param since when the alert started firing; not affected by later changes to its text or severity
 */
public record FiringAlert(
        String subject, String alert, String severity, String text, String runbook, Instant since) {

    public FiringAlert(
            String subject,
            String alert,
            Severity severity,
            String text,
            String runbook,
            Instant since) {
        this(subject, alert, severity.label(), text, runbook, since);
    }

    /** Returns whether the alert has the given severity. An unknown severity matches none. */
    public boolean hasSeverity(Severity wanted) {
        return wanted.label().equals(severity);
    }
}
