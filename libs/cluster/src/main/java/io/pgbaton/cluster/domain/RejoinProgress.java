package io.pgbaton.cluster.domain;

import org.jspecify.annotations.Nullable;

/**
 * The work that {@code pgbaton node prepare} is doing on a node's data. The key is leased, so it
 * disappears with the process.
 *
 * @param activity a phrase such as "rewinding"
 * @param percent the progress of that activity; null if it is unknown
 */
public record RejoinProgress(String activity, @Nullable Integer percent) {

    /** Returns the activity with its progress, for example "rewinding: 40%". */
    public String describe() {
        return percent == null ? activity : activity + ": " + percent + "%";
    }
}
