package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Changes only the {@code hostaddr} or the login of a standby that already follows the primary
 * through this epoch's slot. Like a {@link Redial}, this needs no revocation: the upstream node and
 * the slot stay the same (I13). Standbys reconnect one at a time. Thread-safe.
 */
public final class ConninfoUpdate {
    private static final Logger LOG = Logger.getLogger(ConninfoUpdate.class);
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Selects the state of the standby's stream. A stream with a replay backlog must not be
     * interrupted, because a new WAL receiver starts only when replay has used up the local WAL
     * [T15].
     */
    private static final String STREAM =
            """
            select r.pid, r.status = 'streaming' as streams,
                   pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn() > 1048576 as backlog
              from (select) one left join pg_stat_wal_receiver r on true
            """;

    private static final String LOADED = "show primary_conninfo";

    private final ReentrantLock turn = new ReentrantLock();

    /**
     * Sets the {@code hostaddr} at which a standby connects to the primary.
     *
     * @param route the numeric address, or null to have the standby resolve the host name
     * @return false if the change is still outstanding
     */
    public boolean setHostaddr(
            NodeAccess access, String node, Topology topology, @Nullable String route)
            throws NodeException {
        String wanted =
                Conninfo.withHostaddr(Conninfo.of(access.spec(), node, topology.primary()), route);
        return apply(access, node, topology, found -> Conninfo.same(found, wanted) ? wanted : null);
    }

    /**
     * Sets the role and password file with which a standby connects to the primary to those of the
     * cluster file.
     *
     * @return false if the change is still outstanding
     */
    public boolean setLogin(NodeAccess access, String node, Topology topology)
            throws NodeException {
        ClusterSpec.Replication login = access.spec().credentials().replication();
        return apply(access, node, topology, found -> Conninfo.withLogin(found, login));
    }

    /** Computes a standby's new {@code primary_conninfo} from the current one. */
    @FunctionalInterface
    private interface Change {
        /** Returns the new value, or null if the current one must not be changed. */
        @Nullable String of(String found);
    }

    private boolean apply(NodeAccess access, String node, Topology topology, Change change)
            throws NodeException {
        turn.lock();
        try {
            Optional<ControlSession> free = access.openControlIfFree(node);
            if (free.isEmpty()) {
                return false;
            }
            try (ControlSession control = free.get()) {
                return apply(control, SlotNames.of(topology.epoch(), node), change);
            }
        } finally {
            turn.unlock();
        }
    }

    private static boolean apply(ControlSession control, String slot, Change change)
            throws NodeException {
        Map<String, String> files = control.fileSettings("primary_slot_name", "primary_conninfo");
        String found = Redial.stripRedialSpace(files.get("primary_conninfo"));
        String wanted = change.of(found);
        // An earlier attempt may have written the file, and then failed before the reload.
        if (found.equals(wanted)
                && found.equals(Redial.stripRedialSpace(control.execute(LOADED).single()))) {
            return true;
        }
        if (!slot.equals(files.get("primary_slot_name"))
                || wanted == null
                || !control.execute("select pg_is_in_recovery()").isTrue()) {
            return false;
        }
        Rows before = control.execute(STREAM);
        boolean streams = before.isTrue(0, "streams");
        if (streams
                && (before.isTrue(0, "backlog") || ReplayMode.read(control).pausedOrDelayed())) {
            return false;
        }
        control.set("primary_conninfo", wanted);
        control.reload();
        LOG.infof("primary_conninfo changed node=%s", control.address().node());
        if (streams) {
            Poll.within(RECONNECT_TIMEOUT)
                    .until(() -> hasReconnected(before, control.execute(STREAM)));
        }
        return true;
    }

    private static boolean hasReconnected(Rows before, Rows now) {
        return now.isTrue(0, "streams") && !before.text(0, "pid").equals(now.get(0, "pid"));
    }
}
