package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.WalPosition;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.HeldStandbyWal;
import io.pgbaton.coordinator.domain.Lineage;
import io.pgbaton.coordinator.domain.WalHistory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recovery step 8 (repoint) for one standby whose replay is delayed or paused, without forcing it
 * to replay any WAL (docs/design/failover.md, "Held standbys").
 */
final class HeldFollower {

    /**
     * Selects whether a walreceiver may still receive WAL. One that is waiting for the next
     * timeline receives nothing.
     */
    private static final String RECEIVER =
            """
            select exists (select from %s where backend_type = 'walreceiver'
                              and pid not in (select pid from pg_stat_wal_receiver where status = 'waiting')) as receiving
            """
                    .formatted(ServerProcesses.ALL);

    private final NodeAccess access;
    private final QuorumRule rule;
    private final ControlSession control;
    private final boolean promotable;

    HeldFollower(NodeAccess access, QuorumRule rule, ControlSession control) {
        this.access = access;
        this.rule = rule;
        this.control = control;
        this.promotable = access.spec().nodeOrThrow(control.address().node()).promotable();
    }

    /** Supplies the primary's WAL history for comparison with a standby at a given position. */
    @FunctionalInterface
    interface Lines {
        Lineage asFarAs(WalPosition position) throws NodeException;
    }

    /**
     * The result for one standby.
     *
     * @param objection why the standby was not repointed, or null if it was
     */
    record Result(HeldStandby standby, @Nullable NotRepointed objection) {}

    /**
     * Compares the standby's WAL with the primary's, and repoints the standby or pauses its replay.
     *
     * @param follows whether the standby was already repointed in this epoch; if not, its promise
     *     has been raised to this epoch and it has loaded an empty {@code primary_conninfo}
     * @param restoreCommand the {@code restore_command} from before the revocation, or null if
     *     unknown
     */
    Result repointOrPause(Lines lines, boolean follows, @Nullable String restoreCommand)
            throws NodeException {
        // Check this before reading the position: if there is no walreceiver, the end of the
        // standby's WAL is final.
        boolean receiving = control.execute(RECEIVER).isTrue();
        boolean paused = ReplayMode.read(control).paused();
        Map<String, String> files = control.fileSettings("primary_slot_name", Fork.CHECKED);
        String mark = files.getOrDefault("primary_slot_name", "");
        boolean operatorPaused = paused && (follows || mark.equals(SlotNames.KEEP_PAUSE));
        HeldStandbyWal log = log(files.getOrDefault(Fork.CHECKED, ""));
        WalHistory history = lines.asFarAs(log.replayed()).line(log.replayed());
        HeldStandbyWal.Replayed replayed = log.replayedOn(history, promotable && !follows);
        HeldStandbyWal.End end = log.endOn(history);
        if (end == HeldStandbyWal.End.UNKNOWN && mark.equals(SlotNames.PAST_FORK)) {
            // The standby was restarted without node prepare, so it still has the WAL past the
            // fork.
            end = HeldStandbyWal.End.PAST_FORK;
        }
        NotRepointed objection = objection(replayed, end, receiving && !follows);
        if (replayed != HeldStandbyWal.Replayed.DIVERGED
                && end == HeldStandbyWal.End.PAST_FORK
                && !operatorPaused) {
            pause(mark);
        } else if (objection == null && !follows) {
            repoint(paused && !operatorPaused, restoreCommand);
        } else if (objection != null && paused && !operatorPaused && !objection.diverged()) {
            // A pause left over from a revocation would keep the standby from replaying the
            // marker.
            control.execute(ReplayMode.RESUME);
        }
        return new Result(
                new HeldStandby(replayed, end, operatorPaused, objection == null), objection);
    }

    private @Nullable NotRepointed objection(
            HeldStandbyWal.Replayed replayed, HeldStandbyWal.End end, boolean receiving) {
        if (replayed == HeldStandbyWal.Replayed.DIVERGED) {
            return new NotRepointed(
                    "has replayed WAL that %s does not have, and must be rewound or re-cloned"
                            .formatted(rule.primary()),
                    Rejoin.How.REWOUND);
        }
        if (end == HeldStandbyWal.End.PAST_FORK) {
            return NotRepointed.transientReason(
                    "has received WAL past the fork, which node prepare has to set aside");
        }
        if (replayed == HeldStandbyWal.Replayed.UNPROVEN) {
            return NotRepointed.transientReason(
                    "has yet to replay the marker that identifies its timeline");
        }
        if (receiving && (promotable || end != HeldStandbyWal.End.NO_FORK)) {
            return NotRepointed.transientReason(
                    "still has a walreceiver for its previous upstream");
        }
        return promotable && end == HeldStandbyWal.End.UNKNOWN
                ? NotRepointed.transientReason(
                        "was restarted, and does not report where its WAL ends")
                : null;
    }

    private HeldStandbyWal log(String checked) throws NodeException {
        List<Rows> read = control.execute(Positions.END, Revocation.REPLAY);
        String received = read.getLast().get(0, "received");
        Lsn replayed = read.getLast().lsn(0, "replayed");
        try (Session replication = access.openReplication(control.address().node())) {
            WalPosition position = new Positions(control, replication).read(read.getFirst());
            return new HeldStandbyWal(
                    new WalPosition(position.marker(), position.history(), replayed),
                    received == null ? null : Lsn.parse(received),
                    checked.matches("\\d{1,9}") ? Integer.parseInt(checked) : 0);
        }
    }

    /**
     * Pauses replay so that WAL past the fork is not applied. Requesting the pause is enough,
     * because replay checks for it before it applies a delayed record.
     */
    private void pause(String mark) throws NodeException {
        if (!mark.equals(SlotNames.PAST_FORK)) {
            control.set("primary_conninfo", "");
            control.set("primary_slot_name", SlotNames.PAST_FORK);
        }
        control.execute("select pg_wal_replay_pause()");
    }

    private void repoint(boolean resume, @Nullable String restoreCommand) throws NodeException {
        if (resume) {
            control.execute(ReplayMode.RESUME);
        }
        new Repointing(access).repoint(control, rule, restoreCommand);
    }
}
