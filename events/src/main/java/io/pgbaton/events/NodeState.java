package io.pgbaton.events;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state that a node reported in one probe. LSNs are in PostgreSQL's text form, {@code X/Y}.
 *
 * @param inRecovery whether the node is a standby
 * @param timeline the timeline of its checkpoint, or of its WAL receiver while that is streaming
 * @param writeLsn a primary's current WAL position
 * @param receiveLsn the LSN that a standby has received; null after a restart until it streams
 *     again
 * @param replayLsn the LSN that a standby has replayed
 * @param replayPaused whether replay is paused
 * @param readOnly the loaded value of {@code default_transaction_read_only}
 * @param synchronousStandbyNames the loaded value of {@code synchronous_standby_names}
 * @param promised the node's promise, read from {@code pg_file_settings}
 * @param systemIdentifier the database system identifier
 * @param serverVersion {@code server_version_num}
 * @param pendingRestart the changed settings that require a restart
 * @param receiver the node's walreceiver, if it has one
 * @param senders the node's walsenders
 * @param heartbeats the time of the latest heartbeat from each vantage that this node has
 * @param lagSeconds on a standby, the age of the latest replayed heartbeat, by the monitor's clock
 * @param delayed whether the node is a delayed standby ({@code recovery_min_apply_delay}); null if
 *     the monitor does not report this
 * @param limitTooLow whether the node has paused replay by itself, because {@code max_connections}
 *     or a similar limit is lower than on its primary; null if the monitor does not report this
 * @param logicalDecoding the node's logical replication slots; null before PostgreSQL 17, and if
 *     the monitor does not report them
 * @param commitsLocally whether {@code synchronous_commit} is {@code off} or {@code local} for the
 *     whole server; null if the monitor does not report this
 */
public record NodeState(
        boolean inRecovery,
        int timeline,
        @Nullable String writeLsn,
        @Nullable String receiveLsn,
        @Nullable String replayLsn,
        boolean replayPaused,
        boolean readOnly,
        String synchronousStandbyNames,
        @Nullable String promised,
        String systemIdentifier,
        int serverVersion,
        List<String> pendingRestart,
        @Nullable Receiver receiver,
        List<Sender> senders,
        Map<String, Instant> heartbeats,
        @Nullable Double lagSeconds,
        @Nullable Boolean delayed,
        @Nullable Boolean limitTooLow,
        @Nullable LogicalDecoding logicalDecoding,
        @Nullable Boolean commitsLocally) {

    /** The placeholder for a status that the monitor's role has no privilege to read. */
    public static final String HIDDEN = "hidden";

    /**
     * A row of {@code pg_stat_wal_receiver}.
     *
     * @param status {@code starting}, {@code streaming}, {@code waiting}, ... or {@link #HIDDEN}
     * @param senderHost the host that the standby streams from
     * @param slot the replication slot in use
     * @param lastMessageAgeMillis the age of the last message, by the node's own clock
     */
    public record Receiver(
            String status,
            @Nullable String senderHost,
            int senderPort,
            @Nullable String slot,
            @Nullable Long lastMessageAgeMillis) {}

    /**
     * A row of {@code pg_stat_replication}.
     *
     * @param name the application_name, which is the standby's node name
     * @param lagBytes the amount of WAL that the standby has not flushed yet
     */
    public record Sender(
            String name,
            String state,
            String syncState,
            @Nullable String flushLsn,
            long lagBytes) {}

    /**
     * A node's logical replication slots, and the settings that let them survive a failover.
     *
     * @param synchronizedStandbySlots the loaded value of {@code synchronized_standby_slots}
     * @param synchronizing whether {@code sync_replication_slots} and {@code hot_standby_feedback}
     *     are both on
     * @param slots the persistent slots, except pgbaton's own
     */
    public record LogicalDecoding(
            String synchronizedStandbySlots, boolean synchronizing, List<LogicalSlot> slots) {}

    /**
     * A logical slot in {@code pg_replication_slots}.
     *
     * @param failover whether PostgreSQL synchronizes the slot to standbys
     * @param synced whether the slot was copied from a primary
     * @param valid whether the slot has not been invalidated
     */
    public record LogicalSlot(String name, boolean failover, boolean synced, boolean valid) {}
}
