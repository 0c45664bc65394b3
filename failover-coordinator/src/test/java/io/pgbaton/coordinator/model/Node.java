package io.pgbaton.coordinator.model;

import io.pgbaton.operations.readiness.FailoverSlots;
import org.jspecify.annotations.Nullable;

/**
 * A simulated PostgreSQL server. Each setting has several copies: in the configuration files, in
 * the postmaster (which is what a new connection sees), and in the child processes that use it.
 * These are the startup process, for the upstream server, and each walsender, for the standbys to
 * wait for.
 *
 * <p>Nodes are shared between states. {@link World#change} copies a node before it is changed.
 */
final class Node implements Cloneable {

    /** The settings with which a node follows another. */
    record Upstream(String conninfo, String slot) {
        static final Upstream NONE = new Upstream("", "");

        long hash() {
            return StateHash.of(conninfo.hashCode(), slot.hashCode());
        }
    }

    boolean up = true;

    /** Whether standby.signal exists. A promotion removes it. */
    boolean standby;

    /**
     * Whether the node was killed in mid-promotion and has not run since, which its control file
     * still shows.
     */
    boolean halfPromoted;

    /** Whether pg_promote() was called and has not yet taken effect. */
    boolean promoting;

    /**
     * The epoch in which pg_promote() was called. Another decider may have raised the promise
     * since.
     */
    int promotedFor;

    Wal log;

    /** Whether the node runs with the higher {@code max_connections}, or will at its next start. */
    boolean highLimit;

    // --- the configuration files
    String promised = "";
    Upstream fileUpstream = Upstream.NONE;
    SyncStandbyNames fileNames;
    boolean fileReadOnly;

    // --- the postmaster
    boolean reloadAsked;
    Upstream upstream = Upstream.NONE;
    SyncStandbyNames names;
    boolean readOnly;

    // --- the startup process of a standby
    boolean startupToRead;
    Upstream followed = Upstream.NONE;
    boolean pauseAsked;
    boolean paused;

    // --- its walreceiver, and the walsender at the other end
    /** The node from which this one streams, or -1 if there is no WAL receiver. */
    int from = -1;

    /** Whether the startup process has asked the WAL receiver to exit. */
    boolean receiverEnds;

    /**
     * The {@code synchronous_standby_names} that the walsender has loaded, or null if there is no
     * walsender.
     */
    @Nullable SyncStandbyNames senderNames;

    /**
     * The WAL position up to which the walsender sends before it reloads its configuration, or null
     * if no reload is pending. A signal that was sent before a record was written is handled before
     * that record is sent.
     */
    @Nullable Wal senderReadsAt;

    // --- as a primary
    /** The epoch whose replication slots the node has, or 0 if it has none. */
    int slots;

    /** The end of the WAL when those slots were created, which they report as confirmed. */
    @Nullable Wal slotsStart;

    /** The {@code synchronized_standby_slots} in the files. */
    String fileStandbySlots = FailoverSlots.BLOCKED;

    /** The {@code synchronized_standby_slots} that the postmaster has loaded. */
    String standbySlots = FailoverSlots.BLOCKED;

    /** The cached hash of the node's state, or 0 if it must be computed. */
    private long hash;

    Node(Wal log, SyncStandbyNames names) {
        this.log = log;
        this.fileNames = names;
        this.names = names;
    }

    Node copy() {
        try {
            Node copy = (Node) clone();
            copy.hash = 0;
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    /** Simulates SIGKILL, which keeps the configuration files and the flushed WAL. */
    void kill() {
        up = false;
        promoting = false;
        reloadAsked = false;
        upstream = Upstream.NONE;
        startupToRead = false;
        followed = Upstream.NONE;
        pauseAsked = false;
        paused = false;
        readOnly = false;
        names = fileNames;
        standbySlots = fileStandbySlots;
        disconnect();
    }

    /** Starts the server without {@code node prepare}. */
    void start() {
        up = true;
        halfPromoted = false;
        upstream = fileUpstream;
        followed = standby ? fileUpstream : Upstream.NONE;
        names = fileNames;
        standbySlots = fileStandbySlots;
        readOnly = fileReadOnly;
    }

    /**
     * Returns whether the node has paused its replay because of its limit, or cannot start for that
     * reason [T17].
     */
    boolean limitTooLow() {
        return standby && log.needsHighLimit && !highLimit;
    }

    /**
     * Writes the record that announces a higher limit, if the node is a primary that has not done
     * so.
     */
    void announceLimit(String self) {
        if (!standby && highLimit && !log.needsHighLimit) {
            log = log.then(Wal.Kind.LIMIT, log.epoch, self);
        }
    }

    void disconnect() {
        from = -1;
        receiverEnds = false;
        senderNames = null;
        senderReadsAt = null;
    }

    /** Completes the promotion. */
    void promote(String self) {
        disconnect();
        promoting = false;
        pauseAsked = false;
        paused = false;
        standby = false;
        startupToRead = false;
        followed = Upstream.NONE;
        log = log.then(Wal.Kind.PROMOTION, promotedFor, self);
        announceLimit(self);
    }

    /** Invalidates the cached hash before a change, and returns this node. */
    Node changing() {
        hash = 0;
        return this;
    }

    long hash() {
        if (hash == 0) {
            hash = computed();
        }
        return hash;
    }

    private long computed() {
        long h = StateHash.of(log.hash, slots * 64L + (promoting ? promotedFor : 0));
        h = StateHash.of(h, promised);
        h = StateHash.of(h, fileUpstream.hash());
        h = StateHash.of(h, fileNames.hash());
        h = StateHash.of(h, flags());
        h = StateHash.of(h, upstream.hash());
        h = StateHash.of(h, names.hash());
        h = StateHash.of(h, followed.hash());
        h = StateHash.of(h, from);
        h = StateHash.of(h, slotsStart == null ? 0 : slotsStart.hash);
        h = StateHash.of(h, StateHash.of(fileStandbySlots.hashCode(), standbySlots.hashCode()));
        h = StateHash.of(h, senderNames == null ? 0 : senderNames.hash());
        return StateHash.of(h, senderReadsAt == null ? 0 : senderReadsAt.hash);
    }

    private int flags() {
        return (up ? 1 : 0)
                | (standby ? 2 : 0)
                | (promoting ? 4 : 0)
                | (fileReadOnly ? 8 : 0)
                | (reloadAsked ? 16 : 0)
                | (readOnly ? 32 : 0)
                | (startupToRead ? 64 : 0)
                | (pauseAsked ? 128 : 0)
                | (paused ? 256 : 0)
                | (receiverEnds ? 512 : 0)
                | (halfPromoted ? 1024 : 0)
                | (highLimit ? 2048 : 0);
    }
}
