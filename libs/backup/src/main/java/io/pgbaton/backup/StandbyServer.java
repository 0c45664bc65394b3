package io.pgbaton.backup;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A standby from which a backup is taken instead of the primary, with its data and socket
 * directories on its own host.
 */
public record StandbyServer(String node, String host, int port, String data, String sockets) {

    private static final String STREAMING =
            """
            select application_name as node,
                   greatest(pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn), 0)::bigint as behind
              from pg_stat_replication
             where state = 'streaming' and replay_lsn is not null
            """;

    /**
     * Selects a standby's directories and whether it is streaming and replaying. Delayed or paused
     * replay would block the backup.
     */
    private static final String PLACES =
            """
            select current_setting('data_directory') as data,
                   btrim(split_part(current_setting('unix_socket_directories'), ',', 1)) as sockets,
                   case when pg_is_in_recovery() then not pg_is_wal_replay_paused() else false end
                     and current_setting('recovery_min_apply_delay') = '0'
                     and exists (select from pg_stat_wal_receiver
                                  where status = 'streaming' and received_tli = %d) as follows
            """;

    /**
     * Returns the suitable standby that the cluster depends on least, or empty if there is none.
     *
     * @throws BackupException if the primary does not respond
     */
    public static Optional<StandbyServer> findSpare(
            NodeDialer dialer, ClusterSpec spec, Topology topology, Duration timeout) {
        return SpareStandbys.of(spec, topology, behind(dialer, spec, topology.primary(), timeout))
                .stream()
                .flatMap(node ->
                        queryDirectories(dialer, spec, spec.nodeOrThrow(node), topology, timeout)
                                .stream())
                .findFirst();
    }

    private static Map<String, Long> behind(
            NodeDialer dialer, ClusterSpec spec, String primary, Duration timeout) {
        try (Session session =
                dialer.connect(
                        spec.nodeOrThrow(primary).address(), PrimaryServer.login(spec), timeout)) {
            Rows rows = session.query(STREAMING, timeout);
            Map<String, Long> behind = new TreeMap<>();
            for (int i = 0; i < rows.size(); i++) {
                behind.put(rows.text(i, "node"), rows.bigint(i, "behind"));
            }
            return behind;
        } catch (NodeException e) {
            throw new BackupException("cannot query the primary: " + e.getMessage(), e);
        }
    }

    /**
     * Queries a standby for its directories. Returns empty if it is not replaying the sealed
     * timeline or does not respond.
     */
    private static Optional<StandbyServer> queryDirectories(
            NodeDialer dialer,
            ClusterSpec spec,
            ClusterSpec.Node node,
            Topology topology,
            Duration timeout) {
        try (Session session = dialer.connect(node.address(), PrimaryServer.login(spec), timeout)) {
            Rows rows = session.query(PLACES.formatted(topology.timeline()), timeout);
            return rows.isTrue(0, "follows")
                    ? Optional.of(
                            new StandbyServer(
                                    node.name(),
                                    node.host(),
                                    node.port(),
                                    rows.text(0, "data"),
                                    rows.text(0, "sockets")))
                    : Optional.empty();
        } catch (NodeException e) {
            return Optional.empty();
        }
    }
}
