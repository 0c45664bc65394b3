package io.pgbaton.cluster.domain.alert;

/**
 * The severities with which pgbaton raises alerts. Events and stored alerts hold the {@link #label}
 * instead, so that a severity from another version is passed on unchanged.
 */
public enum Severity {
    WARNING("warning"),
    CRITICAL("critical");

    private final String label;

    Severity(String label) {
        this.label = label;
    }

    /** Returns the severity's name in events, etcd, metrics and notifications. */
    public String label() {
        return label;
    }
}
