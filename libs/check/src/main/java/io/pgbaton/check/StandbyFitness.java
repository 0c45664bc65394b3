package io.pgbaton.check;

import io.pgbaton.cluster.spec.Quantity;
import io.pgbaton.operations.readiness.Lag;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines what prevents a standby from taking over immediately, and what would be worse after
 * its promotion. Performs no I/O.
 */
final class StandbyFitness {

    private StandbyFitness() {}

    /**
     * The reason why a standby cannot take over.
     *
     * @param what a short description
     * @param remedy the remedy; null if the readiness rules already report the problem
     */
    record Blocker(String what, @Nullable String remedy) {}

    /**
     * Returns why the standby cannot take over, if it cannot. Uses the same limits as pgbaton's own
     * switchovers.
     */
    static Optional<Blocker> promotionBlocker(Server standby, Readiness readiness) {
        ServerSnapshot snapshot = standby.snapshot();
        ServerSnapshot.Receiver receiver = snapshot.receiver();
        Long behind = standby.behind();
        if (behind == null) {
            return Optional.of(
                    receiver != null && receiver.streams()
                            ? new Blocker(
                                    "streams from %s, but no stream from the primary could be matched to it"
                                            .formatted(receiver.host()),
                                    "add that server to the host list, and give each standby its own application_name")
                            : new Blocker(
                                    "does not stream",
                                    receiver == null
                                            ? "set its primary_conninfo, which is empty"
                                            : "check its log and its primary_conninfo"));
        }
        if (behind > Lag.MAX_BYTES) {
            return Optional.of(
                    new Blocker(
                            "is %s behind".formatted(Quantity.formatSize(behind)),
                            "check its network and its disk"));
        }
        if (snapshot.replay().paused()) {
            return Optional.of(
                    new Blocker(
                            "has paused WAL replay",
                            "check its log for the reason. Run select pg_wal_replay_resume() only if an operator paused it; otherwise that may stop the server, or make it a second primary"));
        }
        if (snapshot.delayed()) {
            return Optional.of(new Blocker("applies WAL with a delay", null));
        }
        if (snapshot.replay().backlog() > Lag.MAX_BYTES) {
            return Optional.of(
                    new Blocker(
                            "has %s of WAL to replay"
                                    .formatted(Quantity.formatSize(snapshot.replay().backlog())),
                            "check its disk, and for queries that block replay (max_standby_streaming_delay)"));
        }
        return readiness
                .promotionBlockers(standby.name())
                .map(_ -> new Blocker("has a critical finding", null));
    }

    /**
     * Records what would be worse once the standby is the primary, even though clients could write.
     */
    static void recordPromotionRisks(
            Server successor, DiscoveredCluster discovered, FailoverManager manager, Notes notes) {
        ServerSnapshot primary = discovered.primaries().getFirst().snapshot();
        LogicalSlots.noteMissing(primary, successor, manager, notes);
        if (manager.leavesSettings()
                && successor.snapshot().commits().commitsAsynchronously()
                && !primary.commits().commitsAsynchronously()
                && discovered.standbys().size() + discovered.loose().size()
                        > primary.commits().names().needed()) {
            notes.add(
                    ReadinessFinding.weak(
                            successor.name(),
                            "would not wait for any standby once it is promoted, unlike the primary: "
                                    + (successor.snapshot().commits().syncCommitMayWait()
                                            ? "list the other nodes in its synchronous_standby_names"
                                            : "set synchronous_commit = on there, and list the other nodes in its synchronous_standby_names")));
        }
    }
}
