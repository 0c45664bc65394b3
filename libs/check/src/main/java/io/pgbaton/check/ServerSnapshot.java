package io.pgbaton.check;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.SynchronousNames;
import io.pgbaton.operations.readiness.NodeFitness;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the state that one server reported to the check. Sizes are in bytes.
 *
 * @param address the address at which the server was reached
 * @param id a unique id of the server, independent of the address used
 * @param system the system identifier, which a primary shares with its standbys
 * @param port the port on which the server listens, which may differ from the port in the address
 * @param position the end of the WAL that it has on disk
 * @param receiver its replication connection; null on a primary, and on a standby with no upstream
 *     configured
 * @param visitors its client sessions
 * @param marks its libraries and extensions, the prefixes of their settings, and {@code patroni} if
 *     Patroni wrote its configuration
 * @param filesRead whether the role may read the settings in its configuration files
 */
record ServerSnapshot(
        NodeAddress address,
        String id,
        String system,
        int major,
        int port,
        String clusterName,
        long position,
        Commits commits,
        @Nullable Receiver receiver,
        Replay replay,
        List<Sender> senders,
        Set<Visitor> visitors,
        Set<String> marks,
        List<String> databases,
        LogicalSlots logicalSlots,
        boolean filesRead,
        NodeFitness fitness) {

    /**
     * The settings that govern commits on the server, or would once it is the primary.
     *
     * @param level {@code synchronous_commit}; null if a setting of the role or database hides the
     *     server's value
     * @param readOnly {@code default_transaction_read_only}; null if it is hidden in the same way
     */
    record Commits(SynchronousNames names, @Nullable String level, @Nullable Boolean readOnly) {

        /** Returns whether commits are known not to wait for any standby. */
        boolean commitsAsynchronously() {
            return names.needed() == 0 || !syncCommitMayWait();
        }

        /**
         * Returns whether {@code synchronous_commit} may let commits wait once synchronous standbys
         * are configured.
         */
        boolean syncCommitMayWait() {
            return !"off".equals(level) && !"local".equals(level);
        }
    }

    /**
     * A standby's active or configured replication connection.
     *
     * @param name its {@code application_name} on the upstream server
     * @param slot its replication slot; empty if it uses none
     * @param user its replication role; empty if unknown
     */
    record Receiver(
            boolean streams,
            String host,
            int port,
            String name,
            String slot,
            String user,
            String sslmode) {}

    /**
     * The state of WAL replay on a standby.
     *
     * @param backlog the WAL that was received but not yet replayed
     */
    record Replay(boolean paused, long backlog) {}

    /**
     * A replication connection to this server, from {@code pg_stat_replication}.
     *
     * @param address the client's address; null for a Unix socket
     * @param slot the replication slot; empty if none is used
     * @param standby whether the client replays WAL, unlike a WAL archiver or a logical subscriber
     * @param acknowledges whether the client currently counts as a synchronous standby
     * @param behind the WAL that the client has not flushed yet
     * @param flushed the WAL position up to which the client has confirmed a flush
     */
    record Sender(
            int pid,
            String name,
            @Nullable String address,
            String user,
            String slot,
            boolean standby,
            boolean acknowledges,
            long behind,
            long flushed) {

        /** Returns the client's name and address, for use in messages. */
        String description() {
            return address == null ? name : name + " at " + address;
        }
    }

    /** A client session, identified by its {@code application_name} and its database. */
    record Visitor(String application, String database) {}

    boolean standby() {
        return fitness.inRecovery();
    }

    /**
     * Returns this standby's {@code application_name} on its upstream, or an empty string if it has
     * no upstream.
     */
    String upstreamApplicationName() {
        return receiver == null ? "" : receiver.name();
    }

    /** Returns whether this server is a standby that applies WAL with a delay. */
    boolean delayed() {
        return standby() && !fitness.settings().time("recovery_min_apply_delay").isZero();
    }

    boolean marked(String... any) {
        return Stream.of(any).anyMatch(marks::contains);
    }

    /**
     * Returns whether the name, role or slot of any of this server's replication connections
     * matches a regular expression.
     */
    boolean hasReplicationMatching(String pattern) {
        return Stream.concat(
                        senders.stream()
                                .flatMap(one -> Stream.of(one.name(), one.user(), one.slot())),
                        Stream.ofNullable(receiver)
                                .flatMap(one -> Stream.of(one.name(), one.user(), one.slot())))
                .anyMatch(name -> name.matches(pattern));
    }

    /**
     * Returns whether this server has a session whose {@code application_name} starts with the
     * given prefix.
     */
    boolean hasSessionWithPrefix(String application) {
        return visitors.stream().anyMatch(visitor -> visitor.application().startsWith(application));
    }
}
