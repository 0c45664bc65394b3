package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.WalPosition;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.LimitPause;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.Revoked;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Recovery steps 3 and 4 on one standby: disconnects it from its upstream by a handshake (revoke),
 * then lets it replay the WAL that it has (drain) (I4, I11, I12).
 *
 * <ol>
 *   <li>Raise the promise. Then clear {@code primary_conninfo} and, if set, {@code
 *       restore_command}, which is saved on the node ({@link #clearUpstreamInFiles}). Reload.
 *   <li>Wait until the <em>postmaster</em> has loaded these settings.
 *   <li>Only then request a pause of replay. (Requested together with the reload, the pause can
 *       hang while the walreceiver keeps streaming.) Only the startup process itself can reach the
 *       state 'paused', so that state proves that it has reread the configuration [T3].
 *   <li>The standby is revoked when it is 'paused', has no walreceiver process [T2], and is still
 *       in recovery [T7, T9]. If it is 'paused' with a live walreceiver [T8], resume, wait for the
 *       walreceiver to exit, and pause again.
 *   <li>Resume, and let the standby replay the WAL that it has. A stalled replay LSN does not count
 *       as drained.
 * </ol>
 *
 * <p>A standby whose replay waits for its delay or is paused by an operator only loses its
 * upstream, and {@link ReplayHeld} is thrown, unless the caller chooses to override that.
 */
public final class Revocation {

    public static final String NO_UPSTREAM =
            "select current_setting('primary_conninfo') = ''"
                    + " and current_setting('restore_command') = ''";

    public static final String STATE =
            """
            select pg_is_in_recovery() as standby,
                   pg_get_wal_replay_pause_state() as pause,
                   (select count(*) from %1$s where backend_type = 'walreceiver')
                     as receivers,
                   (select wait_event from %1$s where backend_type = 'startup') as waits,
                   %2$s as blocked
            """
                    .formatted(ServerProcesses.ALL, LimitPause.CONDITION);

    public static final String REPLAY =
            """
            select pg_last_wal_receive_lsn()::text as received,
                   pg_last_wal_replay_lsn()::text as replayed,
                   (select wait_event from %s where backend_type = 'startup') as waits
            """
                    .formatted(ServerProcesses.ALL);

    public static final String FACTS =
            """
            select (select system_identifier::text from pg_control_system()) as system,
                   current_setting('server_version_num') as version,
                   current_setting('recovery_min_apply_delay') <> '0' as delayed,
                   pg_last_wal_replay_lsn()::text as replayed,
                   concat_ws(' ', %s) as limits
            """
                    .formatted(
                            Parameters.LIMITS.stream()
                                    .map(name -> "current_setting('" + name + "')")
                                    .collect(Collectors.joining(", ")));

    private static final Logger LOG = Logger.getLogger(Revocation.class);

    private static final String WOULD_NOT_PAUSE =
            "its replay did not pause, or its walreceiver did not exit, in time";

    private static final Set<String> PARKED =
            Set.of("RecoveryRetrieveRetryInterval", "RecoveryWalStream");

    /**
     * How long the startup process must wait for WAL continuously before the standby counts as
     * drained. The process may still be in a sleep that began before the last WAL arrived. The
     * preceding reload wakes it, and only a longer observation proves that it found nothing more to
     * replay.
     */
    private static final Duration PARKED_FOR = Duration.ofMillis(30);

    private final NodeAccess access;
    private final boolean skipHeldStandby;

    /**
     * Creates a revocation that also revokes a held standby: it resumes paused replay, and waits
     * for a replay delay to pass.
     */
    Revocation(NodeAccess access) {
        this(access, false);
    }

    private Revocation(NodeAccess access, boolean skipHeldStandby) {
        this.access = access;
        this.skipHeldStandby = skipHeldStandby;
    }

    /**
     * Returns a revocation that throws {@link ReplayHeld} for a standby whose replay is delayed or
     * paused by an operator.
     */
    static Revocation skippingHeldStandby(NodeAccess access) {
        return new Revocation(access, true);
    }

    /**
     * Revokes and drains a standby and reads its position, in a locked session that is already
     * open. On failure, the caller remains responsible for closing the session.
     */
    Standby revokeAndDrain(String node, ControlSession control) throws NodeException, NotRevoked {
        Files files = readSettings(control);
        control.raisePromise();
        clearUpstreamInFiles(control, files);
        return reloadAndRevoke(node, control, files);
    }

    /**
     * The relevant settings in a standby's configuration files. No other control session changes
     * them while the lock is held, so they may be read before anything is decided.
     *
     * @param standbyNamesAreNone whether {@code synchronous_standby_names} is already {@link
     *     StandbyNames#UNSATISFIABLE}
     * @param restoreCommand the {@code restore_command}, or null if there is none
     * @param upstream whether {@code primary_conninfo} is set
     * @param slot the {@code primary_slot_name}, which may instead hold a flag such as {@link
     *     SlotNames#KEEP_PAUSE}
     */
    record Files(
            boolean standbyNamesAreNone,
            @Nullable String restoreCommand,
            boolean upstream,
            String slot) {

        /**
         * Returns whether a pause of replay, if there is one, was requested by an operator. pgbaton
         * pauses only standbys that have no upstream.
         */
        boolean isOperatorPause() {
            return upstream || slot.equals(SlotNames.KEEP_PAUSE);
        }
    }

    /**
     * Reads the standby's settings without changing anything. Throws {@link NotRevoked} if the node
     * is not a standby.
     */
    Files readSettings(ControlSession control) throws NodeException, NotRevoked {
        if (!control.execute("select pg_is_in_recovery()").isTrue()) {
            throw new NotRevoked("is not a standby");
        }
        Map<String, String> files =
                control.fileSettings(
                        "synchronous_standby_names",
                        SavedRestoreCommand.SETTING,
                        "primary_conninfo",
                        "primary_slot_name");
        String restore = files.get(SavedRestoreCommand.SETTING);
        return new Files(
                StandbyNames.UNSATISFIABLE.matches(files.get("synchronous_standby_names")),
                restore == null || restore.isEmpty() ? null : restore,
                !files.getOrDefault("primary_conninfo", "").isEmpty(),
                files.getOrDefault("primary_slot_name", ""));
    }

    /**
     * Removes the standby's upstream from its configuration files, without reloading, so it keeps
     * replicating for now. The promise must already have been raised in this session.
     *
     * @return whether the standby's replay is paused or delayed
     */
    boolean clearUpstreamInFiles(ControlSession control, Files files) throws NodeException {
        ReplayMode mode = ReplayMode.read(control);
        if (!files.standbyNamesAreNone()) {
            control.set("synchronous_standby_names", StandbyNames.UNSATISFIABLE.value());
        }
        if (mode.paused() && files.upstream()) {
            control.set("primary_slot_name", SlotNames.KEEP_PAUSE);
        }
        control.set("primary_conninfo", "");
        SavedRestoreCommand.saveAndClear(control, files.restoreCommand());
        return mode.pausedOrDelayed();
    }

    /**
     * Completes the revocation after {@link #clearUpstreamInFiles}: reloads, performs the
     * handshake, drains the standby, and reads its position.
     */
    Standby reloadAndRevoke(String node, ControlSession control, Files files)
            throws NodeException, NotRevoked {
        control.reload();
        awaitLoaded(node, control);
        Rows replay = pauseHandshake(control, files);
        Session replication = access.openReplication(node);
        try {
            drain(control, files, replay);
            List<Rows> read = control.execute(Positions.END, FACTS);
            WalPosition position = new Positions(control, replication).read(read.getFirst());
            return new Standby(
                    facts(node, read.getLast(), position, files.restoreCommand()),
                    control,
                    replication);
        } catch (NodeException | NotRevoked | RuntimeException e) {
            replication.abort();
            throw e;
        }
    }

    /**
     * Waits until both this session and the postmaster have loaded the new settings. The session
     * may read the files before the postmaster does [T12].
     */
    private void awaitLoaded(String node, ControlSession control) throws NodeException, NotRevoked {
        if (!Poll.within(access.timing().step())
                .until(() -> control.execute(NO_UPSTREAM).isTrue())) {
            throw new NotRevoked("did not reload its settings in time");
        }
        access.awaitPostmaster(node);
    }

    /**
     * Performs the pause handshake, resumes replay, and returns the result of {@link #REPLAY}. A
     * pause is proof only if it was requested after the new settings were loaded. An earlier pause
     * (by a previous decider, or by an operator who is being overridden) is therefore lifted first,
     * and replay must be seen to leave it.
     */
    private Rows pauseHandshake(ControlSession control, Files files)
            throws NodeException, NotRevoked {
        Poll poll = Poll.within(access.timing().step());
        Rows now = state(control);
        boolean paused = !"not paused".equals(now.get(0, "pause"));
        if (skipHeldStandby
                && paused
                && (files.isOperatorPause() || ReplayMode.read(control).delayed())) {
            throw flagAsHeld(control, files, files.isOperatorPause(), true);
        }
        if (waitsForDelay(now)) {
            throw flagAsHeld(control, files, true, false);
        }
        if (paused && files.isOperatorPause()) {
            LOG.warnf(
                    "resuming replay that an operator paused, because the node is needed node=%s",
                    control.address().node());
        }
        if (files.slot().equals(SlotNames.KEEP_PAUSE) || (paused && files.upstream())) {
            // Clear the flag that marks an operator's pause: the next pause is pgbaton's own.
            control.set("primary_slot_name", "");
        }
        if (paused) {
            control.execute(ReplayMode.RESUME);
            now = state(control);
        }
        if (waitsPaused(now) && !poll.until(() -> !waitsPaused(state(control)))) {
            throw new NotRevoked(WOULD_NOT_PAUSE);
        }
        boolean[] delayed = new boolean[1];
        boolean ended =
                advanceHandshake(control, now)
                        || poll.until(() -> {
                            Rows state = state(control);
                            delayed[0] = waitsForDelay(state);
                            return delayed[0] || advanceHandshake(control, state);
                        });
        if (!ended) {
            throw new NotRevoked(WOULD_NOT_PAUSE);
        }
        Rows replay = control.execute(ReplayMode.RESUME, REPLAY).getLast();
        if (delayed[0]) {
            throw flagAsHeld(control, files, true, false);
        }
        return replay;
    }

    private boolean waitsForDelay(Rows state) {
        return skipHeldStandby && ReplayMode.DELAY.equals(state.get(0, "waits"));
    }

    /**
     * Returns the exception that ends the revocation of a held standby, after flagging the standby
     * if necessary.
     *
     * @param mark whether pgbaton has no pause of its own on the standby; if so, the standby is
     *     flagged so that any pause is later recognized as an operator's
     */
    private static ReplayHeld flagAsHeld(
            ControlSession control, Files files, boolean mark, boolean paused)
            throws NodeException {
        boolean marked = SlotNames.KEEP_PAUSE.equals(control.fileSetting("primary_slot_name"));
        if (mark && !marked && !files.slot().equals(SlotNames.PAST_FORK)) {
            control.set("primary_slot_name", SlotNames.KEEP_PAUSE);
        }
        return new ReplayHeld(paused);
    }

    /**
     * Advances the pause handshake by one step, requesting the pause once the walreceiver has
     * exited. Returns true when replay is paused and there is no walreceiver.
     */
    private boolean advanceHandshake(ControlSession control, Rows state) throws NodeException {
        if (!state.isTrue(0, "standby")) {
            throw new NodeException(
                    NodeException.Kind.SQL,
                    null,
                    control.address() + " left recovery while it was being revoked");
        }
        ReplayBlockers.terminate(control, state.get(0, "waits"));
        boolean receiver = !"0".equals(state.get(0, "receivers"));
        switch (state.text(0, "pause")) {
            case "paused" -> {
                if (!receiver) {
                    return true;
                }
                control.execute(ReplayMode.RESUME);
            }
            case "not paused" -> {
                if (!receiver) {
                    control.execute("select pg_wal_replay_pause()");
                }
            }
            default -> {}
        }
        return false;
    }

    private static boolean waitsPaused(Rows state) {
        return "RecoveryPause".equals(state.get(0, "waits"));
    }

    /**
     * Reads the state of the handshake. Fails if the standby must be restarted before it can be
     * revoked [T17].
     */
    private static Rows state(ControlSession control) throws NodeException {
        Rows state = control.execute(STATE);
        if (state.isTrue(0, "blocked")) {
            throw new NodeException(NodeException.Kind.REJECTED, null, Parameters.LOW_LIMIT_ADVICE);
        }
        return state;
    }

    /**
     * Waits until the standby has replayed the WAL that it received. Most standbys already have.
     * Only the others get a reload to wake the startup process, because every process on the node
     * must handle a reload.
     */
    private void drain(ControlSession control, Files files, Rows replay)
            throws NodeException, NotRevoked {
        if (hasReplayedAll(replay)) {
            return;
        }
        Poll poll = Poll.within(access.timing().drain());
        long[] parkedSince = new long[1];
        boolean[] delayed = new boolean[1];
        control.reload();
        boolean drained =
                poll.until(() -> {
                    Rows state = control.execute(REPLAY);
                    String waits = state.get(0, "waits");
                    ReplayBlockers.terminate(control, waits);
                    long now = System.nanoTime();
                    boolean parks = waits != null && PARKED.contains(waits);
                    if (!parks || parkedSince[0] == 0) {
                        parkedSince[0] = now;
                    }
                    boolean parked = parks && now - parkedSince[0] > PARKED_FOR.toNanos();
                    delayed[0] = waitsForDelay(state);
                    return delayed[0] || parked || hasReplayedAll(state);
                });
        if (delayed[0]) {
            throw flagAsHeld(control, files, true, false);
        }
        if (!drained) {
            throw new NotRevoked("did not replay what it received in time");
        }
    }

    private static boolean hasReplayedAll(Rows state) {
        String received = state.get(0, "received");
        String replayed = state.get(0, "replayed");
        return received != null
                && replayed != null
                && Lsn.parse(replayed).atLeast(Lsn.parse(received));
    }

    private static Revoked facts(
            String node, Rows facts, WalPosition position, @Nullable String restore) {
        return new Revoked(
                node,
                position,
                facts.lsn(0, "replayed"),
                restore,
                facts.text(0, "system"),
                facts.integer(0, "version"),
                facts.isTrue(0, "delayed"),
                Stream.of(facts.text(0, "limits").split(" ", -1)).map(Integer::valueOf).toList());
    }
}
