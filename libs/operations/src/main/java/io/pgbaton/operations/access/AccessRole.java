package io.pgbaton.operations.access;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** What a user of the gateway may do. Each role includes the ones before it. */
public enum AccessRole {
    /** Reads the status, the events and the audit log. */
    VIEWER,
    /** Also requests switchovers, restarts, holds, backups and drills. */
    OPERATOR,
    /** Also forces failovers, which can lose data. */
    ADMIN;

    /** Returns whether this role allows everything that the other allows. */
    public boolean includes(AccessRole other) {
        return compareTo(other) >= 0;
    }

    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
