package io.pgbaton.coordinator.domain.verdict;

import io.pgbaton.cluster.domain.VerdictKind;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The diagnosis of a primary, derived from the evidence. Only a verdict that {@link
 * #allowsFailover} the primary can start a failover directly.
 */
public sealed interface Verdict {

    /** The primary responds, and no vantage with a fresh observation fails to reach it. */
    record Healthy() implements Verdict {}

    /** A connection from at least one vantage was refused, but no failure is proven yet. */
    record Suspected(List<String> vantages) implements Verdict {}

    /**
     * Some vantages cannot reach the primary, but voters still stream from it or other vantages
     * reach it.
     */
    record UnreachableFrom(List<String> vantages) implements Verdict {}

    /**
     * A majority of vantages had their connections refused twice, and too few voters are connected
     * to the primary to acknowledge a commit.
     */
    record Dead() implements Verdict {}

    /**
     * A majority of vantages has had no response for {@code failover.silence}, and the voters have
     * lost their connection to the primary.
     */
    record Silent() implements Verdict {}

    /**
     * The primary reports that it is starting up, shutting down or recovering (SQLSTATE 57P03), and
     * its grace period has not expired.
     */
    record Restarting() implements Verdict {}

    /**
     * The primary responds, but no commit completes. It is declared failed only if making the
     * voters reconnect does not help ({@link Redialing}).
     *
     * @param lasted the duration of the stall, according to both the vantages and the voters
     * @param unconfirmed how long ago the stall was last confirmed by a commit that timed out or by
     *     starved voters, and not merely by the monitors' failure to log in
     */
    record Stuck(Duration lasted, Duration unconfirmed) implements Verdict {

        /** Creates the verdict for a stall that is confirmed now. */
        public Stuck(Duration lasted) {
            this(lasted, Duration.ZERO);
        }
    }

    /** The primary responds, but is out of disk space (SQLSTATE 53100). */
    record DiskFull() implements Verdict {}

    /** The primary responds, but rejects writes (SQLSTATE 25006). */
    record ReadOnly() implements Verdict {}

    /**
     * The primary responds on existing connections, but accepts no new ones.
     *
     * @param why the error that a new login gets
     * @param storage that error if the server's own storage may be the cause; otherwise null
     */
    record NoLogins(String why, @Nullable StorageError storage) implements Verdict {}

    /** Two or more nodes accept writes. */
    record SplitBrain(List<String> writable) implements Verdict {}

    /**
     * An old primary is running again and accepts writes, on an earlier timeline than the current
     * primary's.
     */
    record Zombie(List<String> nodes) implements Verdict {}

    /** No other verdict applies. This verdict is reported, but never acted on. */
    record Inconclusive(String why) implements Verdict {}

    /** Returns the verdict's name in events, metrics and the documentation. */
    default String label() {
        return kind().label();
    }

    /** Returns the verdict without its details. */
    default VerdictKind kind() {
        return switch (this) {
            case Healthy h -> VerdictKind.HEALTHY;
            case Suspected s -> VerdictKind.SUSPECTED;
            case UnreachableFrom u -> VerdictKind.UNREACHABLE_FROM;
            case Dead d -> VerdictKind.DEAD;
            case Silent s -> VerdictKind.SILENT;
            case Restarting r -> VerdictKind.RESTARTING;
            case Stuck s -> VerdictKind.STUCK;
            case DiskFull d -> VerdictKind.DISK_FULL;
            case ReadOnly r -> VerdictKind.READ_ONLY;
            case NoLogins n -> VerdictKind.NO_LOGINS;
            case SplitBrain s -> VerdictKind.SPLIT_BRAIN;
            case Zombie z -> VerdictKind.ZOMBIE;
            case Inconclusive i -> VerdictKind.INCONCLUSIVE;
        };
    }

    /**
     * Returns whether the primary is serving clients, so that routine maintenance of the cluster
     * continues.
     */
    default boolean servesClients() {
        return switch (this) {
            case Healthy h -> true;
            case DiskFull d -> true;
            case ReadOnly r -> true;
            case NoLogins n -> true;
            case Zombie z -> true;
            default -> false;
        };
    }

    /** Returns whether this verdict alone allows a failover to start. */
    default boolean allowsFailover() {
        return this instanceof Dead || this instanceof Silent;
    }
}
