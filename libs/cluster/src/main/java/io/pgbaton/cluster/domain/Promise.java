package io.pgbaton.cluster.domain;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node's promise to reject any decider with a lower (epoch, token) pair. It is stored in the
 * node's own postgresql.auto.conf as {@code pgbaton.promised}, and always read from {@code
 * pg_file_settings}.
 *
 * @param epoch the epoch in which the promise was made
 * @param token the create revision of the decider's leased key in etcd
 */
public record Promise(Epoch epoch, long token) implements Comparable<Promise> {

    /** The value for a node that has never made a promise. */
    public static final Promise NONE = new Promise(Epoch.NONE, 0);

    /** The name of the PostgreSQL setting that holds the promise. */
    public static final String SETTING = "pgbaton.promised";

    private static final Pattern TEXT = Pattern.compile("([0-9]+)_([0-9]+)");

    /**
     * Parses {@code <epoch>_<token>}. An absent or empty setting gives {@link #NONE}.
     *
     * @throws IllegalArgumentException for any other text, because a promise must never be guessed
     */
    @JsonCreator
    public static Promise parse(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return NONE;
        }
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("invalid value of pgbaton.promised: " + text);
        }
        try {
            return new Promise(
                    new Epoch(Long.parseLong(parts.group(1))), Long.parseLong(parts.group(2)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("invalid value of pgbaton.promised: " + text, e);
        }
    }

    /**
     * Returns whether a node with this promise must reject a decider with the other one, because
     * this promise is higher.
     */
    public boolean forbids(Promise other) {
        return compareTo(other) > 0;
    }

    /** Returns the higher of the two promises. A node's promise never decreases (I12). */
    public Promise max(Promise other) {
        return compareTo(other) >= 0 ? this : other;
    }

    @Override
    public int compareTo(Promise other) {
        int byEpoch = epoch.compareTo(other.epoch);
        return byEpoch != 0 ? byEpoch : Long.compare(token, other.token);
    }

    @JsonValue
    @Override
    public String toString() {
        return epoch + "_" + token;
    }
}
