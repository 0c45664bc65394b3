package io.pgbaton.cluster.domain;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * A number that identifies one primary's term and never decreases. Each epoch has at most one
 * candidate and one primary. Adopting a cluster seals epoch 1; 0 means that there is no epoch yet.
 */
public record Epoch(long number) implements Comparable<Epoch> {

    /** The value used before any epoch has been sealed. */
    public static final Epoch NONE = new Epoch(0);

    /** The epoch that is sealed when pgbaton adopts a cluster. */
    public static final Epoch FIRST = new Epoch(1);

    @JsonCreator
    public Epoch {
        if (number < 0) {
            throw new IllegalArgumentException("an epoch must not be negative: " + number);
        }
    }

    public Epoch next() {
        return new Epoch(number + 1);
    }

    @Override
    public int compareTo(Epoch other) {
        return Long.compare(number, other.number);
    }

    @JsonValue
    public long value() {
        return number;
    }

    @Override
    public String toString() {
        return Long.toString(number);
    }
}
