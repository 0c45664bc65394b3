package io.pgbaton.coordinator.model;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A simulated WAL: its last record, linked to all earlier ones. The WALs of all nodes together form
 * a tree. Every record has the same size, so two branches have the same LSNs, which makes a
 * comparison by timeline number and LSN alone go wrong (V11).
 */
final class Wal {

    /** The LSN at which the first record starts. */
    private static final long BASE = 0x3000000L;

    private static final long SIZE = 0x100L;

    /** The type of a record. */
    enum Kind {
        /** A client's commit. */
        COMMIT,
        /** The marker of an epoch: its row in pgbaton.epoch. */
        MARKER,
        /** A promotion, which starts a new timeline. */
        PROMOTION,
        /** The record with which a primary announces a higher {@code max_connections}. */
        LIMIT,
        /** One of pgbaton's own commits, for which no client waits. */
        OWN,
        /**
         * The baton: an epoch's row in pgbaton.site, which names the site other than its writer's.
         */
        BATON
    }

    final @Nullable Wal before;
    final Kind kind;

    /** The epoch in which the record was written, as far as its writer knew. */
    final int epoch;

    final int timeline;

    /** The node that wrote the record. */
    final String writer;

    /** The number of records in this WAL. */
    final int length;

    /** The hash of all records in this WAL. */
    final long hash;

    /** Whether a standby needs the higher limit to replay this WAL. */
    final boolean needsHighLimit;

    private Wal(@Nullable Wal before, Kind kind, int epoch, int timeline, String writer) {
        this.before = before;
        this.kind = kind;
        this.epoch = epoch;
        this.timeline = timeline;
        this.writer = writer;
        this.needsHighLimit = kind == Kind.LIMIT || (before != null && before.needsHighLimit);
        this.length = before == null ? 1 : before.length + 1;
        long h = before == null ? StateHash.SEED : before.hash;
        h = StateHash.of(h, kind.ordinal());
        h = StateHash.of(h, epoch);
        h = StateHash.of(h, timeline);
        this.hash = StateHash.of(h, writer.hashCode());
    }

    /** Returns the WAL of an adopted cluster, which consists of the marker of epoch 1. */
    static Wal first(String primary) {
        return new Wal(null, Kind.MARKER, 1, 1, primary);
    }

    /** Returns the WAL of a cluster that is not adopted. */
    static Wal unmarked(String primary) {
        return new Wal(null, Kind.OWN, 1, 1, primary);
    }

    /** Returns this WAL with one more record. */
    Wal then(Kind next, int ofEpoch, String by) {
        return new Wal(this, next, ofEpoch, next == Kind.PROMOTION ? timeline + 1 : timeline, by);
    }

    /** Returns whether this WAL is equal to the other one, or a prefix of it. */
    boolean within(Wal other) {
        return length <= other.length && other.at(length).hash == hash;
    }

    /** Returns the prefix with the given number of records. */
    Wal at(int records) {
        Wal w = this;
        while (w.length > records && w.before != null) {
            w = w.before;
        }
        return w;
    }

    /** Returns the LSN of the end of this WAL. */
    long end() {
        return BASE + length * SIZE;
    }

    /** Returns the LSN at which the last record starts. */
    long start() {
        return end() - SIZE;
    }

    /** Returns the records, oldest first. */
    Deque<Wal> records() {
        Deque<Wal> all = new ArrayDeque<>();
        for (Wal w = this; w != null; w = w.before) {
            all.addFirst(w);
        }
        return all;
    }

    /** Returns whether this WAL contains a promotion of the given epoch. */
    boolean promotedIn(int inEpoch) {
        for (Wal w = this; w != null; w = w.before) {
            if (w.kind == Kind.PROMOTION && w.epoch == inEpoch) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether this WAL contains the marker of the given epoch. */
    boolean markedIn(int inEpoch) {
        for (Wal w = this; w != null; w = w.before) {
            if (w.kind == Kind.MARKER && w.epoch == inEpoch) {
                return true;
            }
        }
        return false;
    }

    /** The result of a standby's attempt to stream from a walsender. */
    enum Streaming {
        /** The standby's WAL is a prefix of the sender's, and streaming continues from its end. */
        GOES_ON,
        /** PostgreSQL rejects the request. */
        REFUSED,
        /**
         * The timeline number and LSN match, but the WAL is different, so the standby would mix two
         * histories.
         */
        MIXED
    }

    /**
     * Returns the result of streaming this WAL to a standby. PostgreSQL compares only timeline
     * numbers and LSNs.
     */
    Streaming toStandby(Wal standby) {
        if (standby.within(this)) {
            return Streaming.GOES_ON;
        }
        if (within(standby)) {
            return Streaming.REFUSED;
        }
        for (Wal w = this; w != null; w = w.before) {
            if (w.timeline == standby.timeline) {
                return w.length >= standby.length ? Streaming.MIXED : Streaming.REFUSED;
            }
        }
        return Streaming.REFUSED;
    }

    static String lsn(long bytes) {
        return "0/" + Long.toHexString(bytes).toUpperCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Wal w : records()) {
            String sign =
                    switch (w.kind) {
                        case COMMIT -> "c";
                        case MARKER -> "MARKER";
                        case PROMOTION -> "PROMOTED";
                        case OWN -> "o";
                        case LIMIT -> "LIMIT";
                        case BATON -> "BATON";
                    };
            text.append(text.isEmpty() ? "" : " ").append(sign).append(w.epoch);
            text.append('t').append(w.timeline);
        }
        return text.toString();
    }
}
