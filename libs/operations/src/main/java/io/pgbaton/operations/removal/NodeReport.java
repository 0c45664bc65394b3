package io.pgbaton.operations.removal;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.RemovalMarker;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ArchivePermit;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.FileSettings;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of one node, as far as a removal depends on it.
 *
 * @param slot the slot through which the node streams; null if it does not stream
 * @param archivePermit the value of {@code pgbaton.archive}
 * @param marker the value of {@code pgbaton.removed}
 * @param granted whether the control role may set {@code pgbaton.removed}
 */
record NodeReport(
        String node,
        boolean standby,
        boolean readOnly,
        @Nullable String slot,
        Promise promised,
        @Nullable String archivePermit,
        @Nullable String marker,
        boolean granted) {

    /** The timeout of a connection attempt or a statement. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final String QUERY =
            """
            select pg_is_in_recovery() as standby,
                   current_setting('default_transaction_read_only') = 'on' as readonly,
                   (select slot_name from pg_stat_wal_receiver where status = 'streaming') as slot,
                   %s as promised, %s as archive, %s as marker,
                   has_parameter_privilege('%s', 'alter system') as granted
            """
                    .formatted(
                            FileSettings.expression(Promise.SETTING),
                            FileSettings.expression("pgbaton.archive"),
                            FileSettings.expression(RemovalMarker.SETTING),
                            RemovalMarker.SETTING);

    /** Queries a node with the control role. Changes nothing and takes no lock. */
    static NodeReport read(NodeDialer dialer, ClusterSpec spec, ClusterSpec.Node node)
            throws NodeException {
        Login login = Login.readOnly(spec.credentials().control(), ControlSession.DATABASE);
        try (Session session = dialer.connect(node.address(), login, TIMEOUT)) {
            Rows row = session.query(QUERY, TIMEOUT);
            return new NodeReport(
                    node.name(),
                    row.isTrue(0, "standby"),
                    row.isTrue(0, "readonly"),
                    row.get(0, "slot"),
                    Promise.parse(row.get(0, "promised")),
                    row.get(0, "archive"),
                    row.get(0, "marker"),
                    row.isTrue(0, "granted"));
        }
    }

    /** Returns whether the node is running as the primary of a removed cluster. */
    boolean isReleasedPrimary() {
        return !standby
                && RemovalMarker.ifValid(marker, promised)
                        .filter(valid -> valid.namesAsPrimary(node))
                        .isPresent();
    }

    /**
     * Returns why the node could not continue in its role without pgbaton; empty if it can.
     *
     * @param archives whether the cluster file declares backups
     */
    Optional<String> objection(Topology topology, boolean archives) {
        if (promised.epoch().compareTo(topology.epoch()) > 0) {
            return Optional.of(
                    node
                            + " has a record of epoch "
                            + promised.epoch()
                            + ", which is later than etcd's topology");
        }
        if (!granted) {
            return Optional.of(
                    "the control role may not set "
                            + RemovalMarker.SETTING
                            + "; run grants.sql again on the primary (docs/install/roles.md)");
        }
        if (!node.equals(topology.primary())) {
            return standby && SlotNames.of(topology.epoch(), node).equals(slot)
                    ? Optional.empty()
                    : Optional.of(
                            node
                                    + " is not streaming from "
                                    + topology.primary()
                                    + "; repair it, or remove it from the cluster file");
        }
        if (standby || readOnly) {
            return Optional.of("the primary " + node + " does not accept writes");
        }
        return archives
                        && !ArchivePermit.of(topology.epoch(), topology.timeline())
                                .equals(archivePermit)
                ? Optional.of("the primary " + node + " is not yet permitted to archive WAL")
                : Optional.empty();
    }
}
