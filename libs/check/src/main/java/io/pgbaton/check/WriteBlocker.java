package io.pgbaton.check;

import io.pgbaton.cluster.domain.SynchronousNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The reason why clients could not write to a standby after its promotion. Performs no I/O.
 *
 * @param certain false if the outcome depends on something that the check cannot see
 * @param cause a clause about the promoted standby
 */
record WriteBlocker(boolean certain, String cause, String remedy) {

    /**
     * Returns the blocker, if any, for a standby that keeps its settings when it is promoted.
     *
     * @param follows whether another standby would be repointed to the new primary
     */
    static Optional<WriteBlocker> ofOwnSettings(
            Server successor, DiscoveredCluster discovered, Predicate<Server> follows) {
        return worse(readOnly(successor), synchronousNames(successor, discovered, follows));
    }

    static Optional<WriteBlocker> worse(Optional<WriteBlocker> one, Optional<WriteBlocker> other) {
        return one.filter(WriteBlocker::certain).or(() -> other).or(() -> one);
    }

    static Optional<WriteBlocker> readOnly(Server successor) {
        Boolean readOnly = successor.snapshot().commits().readOnly();
        if (readOnly == null) {
            return Optional.of(
                    new WriteBlocker(
                            false,
                            "this session overrides default_transaction_read_only, which hides the server's value",
                            "run the check as a superuser, or with a role and database that do not set it"));
        }
        return readOnly
                ? Optional.of(
                        new WriteBlocker(
                                true,
                                "transactions would be read-only, because default_transaction_read_only is on",
                                "reset it there"))
                : Optional.empty();
    }

    private static Optional<WriteBlocker> synchronousNames(
            Server successor, DiscoveredCluster discovered, Predicate<Server> follows) {
        ServerSnapshot.Commits commits = successor.snapshot().commits();
        if (commits.commitsAsynchronously()) {
            return Optional.empty();
        }
        SynchronousNames names = commits.names();
        List<Server> listed =
                discovered.standbys().stream()
                        .filter(other -> !other.name().equals(successor.name()))
                        .filter(other -> names.counts(other.snapshot().upstreamApplicationName()))
                        .filter(other -> !"remote_apply".equals(commits.level()) || applies(other))
                        .filter(follows)
                        .toList();
        long sure =
                listed.stream().filter(other -> other.behind() != null).count()
                        + discovered.loose().stream()
                                .filter(flow -> names.counts(flow.sender().name()))
                                .count();
        if (sure >= names.needed()) {
            return Optional.empty();
        }
        // Whether a client such as pg_receivewal reconnects to a new primary depends on its own
        // settings.
        long unsure =
                listed.stream().filter(other -> other.behind() == null).count()
                        + discovered.primaries().getFirst().snapshot().senders().stream()
                                .filter(sender -> !sender.standby() && names.counts(sender.name()))
                                .count();
        boolean certain = sure + unsure < names.needed() && commits.level() != null;
        return Optional.of(
                new WriteBlocker(
                        certain,
                        "commits %s hang, because its synchronous_standby_names requires %s and %d would be left to confirm them"
                                .formatted(
                                        certain ? "would" : "may",
                                        Words.count(names.needed(), "standby"),
                                        sure),
                        "add a standby, list the other standbys in that setting, or clear it as part of the promotion"));
    }

    private static boolean applies(Server standby) {
        return !standby.snapshot().replay().paused() && !standby.snapshot().delayed();
    }
}
