package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Verifies that commits wait for standbys after {@code synchronous_standby_names} was empty [T1].
 * Backends wait only if a flag in shared memory says that the setting is nonempty, and only the
 * checkpointer sets that flag, possibly after a delay. This class therefore sets a value that no
 * standby matches, and watches for a commit of its own to wait. From then on, the flag stays set as
 * long as the setting is nonempty. Clients' commits wait during the test, for a few milliseconds if
 * the checkpointer is idle.
 */
public final class WaitProof {

    /** A commit that writes a WAL record but no row, and needs no privileges. */
    private static final String COMMIT =
            "set synchronous_commit = on; select pg_logical_emit_message(true, 'pgbaton', '')";

    private final NodeAccess access;

    public WaitProof(NodeAccess access) {
        this.access = access;
    }

    /** Returns whether {@code synchronous_standby_names} is currently empty. */
    public static boolean needed(ControlSession primary) throws NodeException {
        return primary.execute("select current_setting('synchronous_standby_names') = ''").isTrue();
    }

    /**
     * Resets {@code synchronous_standby_names} to empty after a failed test, so that commits do not
     * wait for a standby that does not exist.
     */
    public static void resetStandbyNames(ControlSession primary) throws NodeException {
        primary.set("synchronous_standby_names", StandbyNames.EMPTY.value());
        primary.reload();
    }

    /**
     * Sets a {@code synchronous_standby_names} that no standby matches, and tests whether a commit
     * waits. The caller must replace that value afterwards.
     *
     * @return false if no commit was seen waiting before the timeout
     */
    public boolean blockCommitsAndVerifyWait(ControlSession primary) throws NodeException {
        primary.raisePromise();
        primary.set("synchronous_standby_names", StandbyNames.UNSATISFIABLE.value());
        primary.reload();
        Poll poll = Poll.within(access.timing().step());
        return poll.until(() ->
                access.hasLoaded(primary.address().node(), StandbyNames.UNSATISFIABLE))
                && poll.until(() -> verifyCommitWaits(primary));
    }

    /**
     * Starts one commit, and returns whether it is seen waiting for a standby. Returns false as
     * soon as the commit completes instead.
     */
    private boolean verifyCommitWaits(ControlSession primary) throws NodeException {
        Session probe = access.openUnlocked(primary.address().node());
        AtomicBoolean returned = new AtomicBoolean();
        Duration bound = access.timing().step();
        try {
            Thread.ofVirtual()
                    .name("wait-proof")
                    .start(() -> {
                        try {
                            probe.query(COMMIT, bound);
                        } catch (NodeException e) {
                            // Expected: the session is aborted below, once the commit
                            // has been seen waiting.
                        } finally {
                            returned.set(true);
                        }
                    });
            String seen =
                    "select exists (select from pg_stat_activity where wait_event = 'SyncRep'"
                            + " and pid = "
                            + probe.backendPid()
                            + ")";
            boolean[] waiting = new boolean[1];
            Poll.within(bound)
                    .until(() -> {
                        boolean over = returned.get();
                        waiting[0] = primary.execute(seen).isTrue();
                        return waiting[0] || over;
                    });
            return waiting[0];
        } finally {
            probe.abort();
        }
    }
}
