package io.pgbaton.operations.check;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.operations.readiness.NodeFitness;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one server has said of itself. Sizes in bytes.
 *
 * @param address where it was reached
 * @param id the same wherever it is reached, and no other server's
 * @param system the same for a primary and its standbys
 * @param port the one that it listens at, whatever leads there
 * @param position the end of the WAL that it has on disk
 * @param receiver null on a primary, and on a standby that is told of no upstream
 * @param visitors whose sessions it has
 * @param marks its libraries and extensions, the prefixes of their settings, and {@code patroni} if
 *     Patroni wrote its configuration
 * @param filesRead whether the role may see what its configuration files say
 */
record Sight(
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
     * What it does with a commit, or would as a primary.
     *
     * @param level {@code synchronous_commit}; null: a setting of the role or database hides it
     * @param readOnly {@code default_transaction_read_only}; null: it is hidden in the same way
     */
    record Commits(SynchronousNames names, @Nullable String level, @Nullable Boolean readOnly) {

        /** Whether they are known to wait for no standby. */
        boolean alone() {
            return names.needed() == 0 || !waitsIfNamed();
        }

        /** Whether they may wait for standbys, once there are synchronous ones. */
        boolean waitsIfNamed() {
            return !"off".equals(level) && !"local".equals(level);
        }
    }

    /**
     * How a standby streams, or tries to.
     *
     * @param name its {@code application_name} at its upstream
     * @param slot empty: none
     * @param user empty: not known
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
     * @param backlog received and not replayed
     */
    record Replay(boolean paused, long backlog) {}

    /**
     * Somebody who streams from it.
     *
     * @param address null: by a Unix socket
     * @param slot empty: none
     * @param standby whether it replays, which neither an archiver nor a subscriber does
     * @param acknowledges whether commits count its word now
     * @param behind what it has not flushed
     * @param flushed the WAL position up to which it has confirmed a flush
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

        /** For people. */
        String told() {
            return address == null ? name : name + " at " + address;
        }
    }

    /** A session, by its {@code application_name} and its database. */
    record Visitor(String application, String database) {}

    boolean standby() {
        return fitness.inRecovery();
    }

    /** Its {@code application_name} at its upstream; empty if it has no upstream. */
    String streamsAs() {
        return receiver == null ? "" : receiver.name();
    }

    /** Whether it is a standby that applies WAL with a delay. */
    boolean delayed() {
        return standby() && !fitness.settings().time("recovery_min_apply_delay").isZero();
    }

    boolean marked(String... any) {
        return Stream.of(any).anyMatch(marks::contains);
    }

    /** Whether a name, role or slot of one of its streams matches a regular expression. */
    boolean replicatesAs(String pattern) {
        return Stream.concat(
                        senders.stream()
                                .flatMap(one -> Stream.of(one.name(), one.user(), one.slot())),
                        Stream.ofNullable(receiver)
                                .flatMap(one -> Stream.of(one.name(), one.user(), one.slot())))
                .anyMatch(name -> name.matches(pattern));
    }

    /** Whether a program whose name begins so has a session. */
    boolean visitedBy(String application) {
        return visitors.stream().anyMatch(visitor -> visitor.application().startsWith(application));
    }
}
