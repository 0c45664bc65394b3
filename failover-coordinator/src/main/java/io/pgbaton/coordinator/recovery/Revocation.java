package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Position;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.Revoked;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Steps 3 and 4 on one standby: revoke by the handshake, then drain (I4, I11, I12).
 *
 * <ol>
 *   <li>promise first, then no upstream: {@code primary_conninfo} and, where set, {@code
 *       restore_command} empty, the latter kept on the node ({@link #write}); reload;
 *   <li>wait until they are loaded, by the <em>postmaster</em>;
 *   <li>only then ask replay to pause (asked together with the reload it hung, the receiver
 *       streaming on); only the startup process itself can reach 'paused', so it has re-read its
 *       files [T3];
 *   <li>revoked: 'paused', no walreceiver process [T2], still in recovery [T7, T9]. 'Paused' with a
 *       receiver alive [T8]: resume, wait until it is gone, pause again;
 *   <li>resume, and let it replay what it has; a stalled LSN is not drained.
 * </ol>
 *
 * <p>A standby whose replay waits for its delay, or is paused by an operator, only loses its
 * upstream, and {@link ReplayHeld} is thrown, unless the caller asks to override that.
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
                   (select wait_event from %1$s where backend_type = 'startup') as waits
            """
                    .formatted(ServerProcesses.ALL);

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
                   pg_last_wal_replay_lsn()::text as replayed
            """;

    private static final Logger LOG = Logger.getLogger(Revocation.class);

    private static final String WOULD_NOT_PAUSE =
            "its replay would not pause, or its receiver would not end";

    private static final Set<String> PARKED =
            Set.of("RecoveryRetrieveRetryInterval", "RecoveryWalStream");

    /**
     * The startup process may sleep out an interval that began before the last WAL came: the reload
     * before wakes it, and only a longer look proves that it found nothing more.
     */
    private static final Duration PARKED_FOR = Duration.ofMillis(30);

    private final NodeAccess access;
    private final boolean spareHeld;

    /** One that revokes a held standby, too: it lifts a pause, and waits for a delay to pass. */
    Revocation(NodeAccess access) {
        this(access, false);
    }

    private Revocation(NodeAccess access, boolean spareHeld) {
        this.access = access;
        this.spareHeld = spareHeld;
    }

    /** One that throws {@link ReplayHeld} for a held standby. */
    static Revocation sparingHeld(NodeAccess access) {
        return new Revocation(access, true);
    }

    /**
     * Revokes, drains, and reads the position, on a session that is open and locked already; it
     * stays the caller's on failure.
     */
    Standby with(String node, ControlSession control) throws NodeException, NotRevoked {
        Files files = look(control);
        control.raisePromise();
        write(control, files);
        return written(node, control, files);
    }

    /**
     * What stands in a standby's files. While the lock is held nobody else changes it, so that it
     * may be read before anything is decided.
     *
     * @param unnamed whether its synchronous_standby_names are nobody's already
     * @param restoreCommand null: none
     * @param upstream whether it has a primary_conninfo
     * @param slot its primary_slot_name, or the mark that is stored there
     */
    record Files(boolean unnamed, @Nullable String restoreCommand, boolean upstream, String slot) {

        /** Whether a pause is an operator's: pgbaton pauses only standbys without an upstream. */
        boolean pauseIsOperators() {
            return upstream || slot.equals(SlotNames.KEEP_PAUSE);
        }
    }

    /** Looks, and changes nothing. */
    Files look(ControlSession control) throws NodeException, NotRevoked {
        if (!control.execute("select pg_is_in_recovery()").isTrue()) {
            throw new NotRevoked("is not a standby");
        }
        Map<String, String> files =
                control.fileSettings(
                        "synchronous_standby_names",
                        KeptRestoreCommand.SETTING,
                        "primary_conninfo",
                        "primary_slot_name");
        String restore = files.get(KeptRestoreCommand.SETTING);
        return new Files(
                StandbyNames.NONE.matches(files.get("synchronous_standby_names")),
                restore == null || restore.isEmpty() ? null : restore,
                !files.getOrDefault("primary_conninfo", "").isEmpty(),
                files.getOrDefault("primary_slot_name", ""));
    }

    /**
     * Takes away, in the files alone, on a standby that has promised in this session: it goes on as
     * it was until they are loaded.
     *
     * @return whether its replay is paused or delayed
     */
    boolean write(ControlSession control, Files files) throws NodeException {
        ReplayMode mode = ReplayMode.read(control);
        if (!files.unnamed()) {
            control.set("synchronous_standby_names", StandbyNames.NONE.value());
        }
        if (mode.paused() && files.upstream()) {
            control.set("primary_slot_name", SlotNames.KEEP_PAUSE);
        }
        control.set("primary_conninfo", "");
        KeptRestoreCommand.take(control, files.restoreCommand());
        return mode.pausedOrDelayed();
    }

    /** All the rest, on a standby in whose files it stands. */
    Standby written(String node, ControlSession control, Files files)
            throws NodeException, NotRevoked {
        control.reload();
        awaitLoaded(node, control);
        Rows replay = park(control, files);
        Session replication = access.replication(node);
        try {
            drain(control, files, replay);
            List<Rows> read = control.execute(Positions.END, FACTS);
            Position position = new Positions(control, replication).read(read.getFirst());
            return new Standby(
                    facts(node, read.getLast(), position, files.restoreCommand()),
                    control,
                    replication);
        } catch (NodeException | NotRevoked | RuntimeException e) {
            replication.abort();
            throw e;
        }
    }

    /** What this session sees may have been read before the postmaster did [T12]. */
    private void awaitLoaded(String node, ControlSession control) throws NodeException, NotRevoked {
        if (!Poll.within(access.timing().step())
                .until(() -> control.execute(NO_UPSTREAM).isTrue())) {
            throw new NotRevoked("did not reload its settings in time");
        }
        access.awaitPostmaster(node);
    }

    /**
     * The pause counts only when it was asked for after the new values were seen: one that stood
     * before (a predecessor's, or an operator's that is overridden) is lifted first and seen to be
     * left.
     */
    private Rows park(ControlSession control, Files files) throws NodeException, NotRevoked {
        Poll poll = Poll.within(access.timing().step());
        Rows now = state(control);
        boolean paused = !"not paused".equals(now.get(0, "pause"));
        if (spareHeld
                && paused
                && (files.pauseIsOperators() || ReplayMode.read(control).delayed())) {
            throw held(control, files, files.pauseIsOperators(), true);
        }
        if (waitsForDelay(now)) {
            throw held(control, files, true, false);
        }
        if (paused && files.pauseIsOperators()) {
            LOG.warnf(
                    "resuming replay that an operator paused, because the node is needed node=%s",
                    control.address().node());
        }
        if (files.slot().equals(SlotNames.KEEP_PAUSE) || (paused && files.upstream())) {
            // The next pause is ours.
            control.set("primary_slot_name", "");
        }
        if (paused) {
            control.execute("select pg_wal_replay_resume()");
            now = state(control);
        }
        if (waitsPaused(now) && !poll.until(() -> !waitsPaused(state(control)))) {
            throw new NotRevoked(WOULD_NOT_PAUSE);
        }
        boolean[] delayed = new boolean[1];
        boolean ended =
                pausedWithoutReceiver(control, now)
                        || poll.until(
                                () -> {
                                    Rows state = state(control);
                                    delayed[0] = waitsForDelay(state);
                                    return delayed[0] || pausedWithoutReceiver(control, state);
                                });
        if (!ended) {
            throw new NotRevoked(WOULD_NOT_PAUSE);
        }
        Rows replay = control.execute("select pg_wal_replay_resume()", REPLAY).getLast();
        if (delayed[0]) {
            throw held(control, files, true, false);
        }
        return replay;
    }

    private boolean waitsForDelay(Rows state) {
        return spareHeld && ReplayMode.DELAY.equals(state.get(0, "waits"));
    }

    /**
     * Ends the revocation of a held standby.
     *
     * @param mark whether pgbaton has no pause on it, so that any pause is an operator's
     */
    private static ReplayHeld held(
            ControlSession control, Files files, boolean mark, boolean paused)
            throws NodeException {
        boolean marked = SlotNames.KEEP_PAUSE.equals(control.fileSetting("primary_slot_name"));
        if (mark && !marked && !files.slot().equals(SlotNames.PAST_FORK)) {
            control.set("primary_slot_name", SlotNames.KEEP_PAUSE);
        }
        return new ReplayHeld(paused);
    }

    /** Asks for the pause where it is not asked for yet; true once the handshake is complete. */
    private boolean pausedWithoutReceiver(ControlSession control, Rows state) throws NodeException {
        if (!"t".equals(state.get(0, "standby"))) {
            throw new NodeException(
                    NodeException.Kind.SQL, null, control.address() + " left recovery meanwhile");
        }
        ReplayBlockers.end(control, state.get(0, "waits"));
        boolean receiver = !"0".equals(state.get(0, "receivers"));
        switch (String.valueOf(state.get(0, "pause"))) {
            case "paused" -> {
                if (!receiver) {
                    return true;
                }
                control.execute("select pg_wal_replay_resume()");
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

    private static Rows state(ControlSession control) throws NodeException {
        return control.execute(STATE);
    }

    /**
     * Most have replayed it by now; a reload, which each process of the node reads, is for others.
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
                poll.until(
                        () -> {
                            Rows state = control.execute(REPLAY);
                            String waits = state.get(0, "waits");
                            ReplayBlockers.end(control, waits);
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
            throw held(control, files, true, false);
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
            String node, Rows facts, Position position, @Nullable String restore) {
        return new Revoked(
                node,
                position,
                Lsn.parse(String.valueOf(facts.get(0, "replayed"))),
                restore,
                String.valueOf(facts.get(0, "system")),
                Integer.parseInt(String.valueOf(facts.get(0, "version"))),
                "t".equals(facts.get(0, "delayed")));
    }
}
