package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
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
 * Changes only the {@code hostaddr} of a standby that already follows the primary through this
 * epoch's slot. Like a {@link Redial}, this needs no revocation: the upstream node and the slot
 * stay the same (I13). Standbys reconnect one at a time. Thread-safe.
 */
public final class HostaddrUpdate {
    private static final Logger LOG = Logger.getLogger(HostaddrUpdate.class);
    private static final Duration RECONNECT = Duration.ofSeconds(2);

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

    private final ReentrantLock turn = new ReentrantLock();

    /**
     * Sets the {@code hostaddr} at which a standby connects to the primary.
     *
     * @param route the numeric address, or null to have the standby resolve the host name
     * @return false if the change is still outstanding
     */
    public boolean apply(NodeAccess access, String node, Topology topology, @Nullable String route)
            throws NodeException {
        String wanted =
                Conninfo.withHostaddr(Conninfo.of(access.spec(), node, topology.primary()), route);
        turn.lock();
        try {
            Optional<ControlSession> free = access.openControlIfFree(node);
            if (free.isEmpty()) {
                return false;
            }
            try (ControlSession control = free.get()) {
                return apply(control, SlotNames.of(topology.epoch(), node), wanted);
            }
        } finally {
            turn.unlock();
        }
    }

    private static boolean apply(ControlSession control, String slot, String wanted)
            throws NodeException {
        Map<String, String> files = control.fileSettings("primary_slot_name", "primary_conninfo");
        String found = Redial.stripRedialSpace(files.get("primary_conninfo"));
        if (found.equals(wanted)) {
            return true;
        }
        if (!slot.equals(files.get("primary_slot_name"))
                || !Conninfo.same(found, wanted)
                || !control.execute("select pg_is_in_recovery()").isTrue()) {
            return false;
        }
        Rows before = control.execute(STREAM);
        boolean streams = "t".equals(before.get(0, "streams"));
        if (streams
                && ("t".equals(before.get(0, "backlog"))
                        || ReplayMode.read(control).pausedOrDelayed())) {
            return false;
        }
        control.set("primary_conninfo", wanted);
        control.reload();
        LOG.infof("hostaddr of primary_conninfo changed node=%s", control.address().node());
        if (streams) {
            Poll.within(RECONNECT).until(() -> hasReconnected(before, control.execute(STREAM)));
        }
        return true;
    }

    private static boolean hasReconnected(Rows before, Rows now) {
        return "t".equals(now.get(0, "streams"))
                && !String.valueOf(before.get(0, "pid")).equals(now.get(0, "pid"));
    }
}
