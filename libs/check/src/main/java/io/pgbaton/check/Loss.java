package io.pgbaton.check;

import io.pgbaton.cluster.spec.Quantity;
import io.pgbaton.operations.adoption.ServerVersion;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether commits that the primary has confirmed could be lost if it fails (RPO).
 * Performs no I/O.
 */
final class Loss {

    private final DiscoveredCluster discovered;
    private final ServerSnapshot primary;
    private final String name;
    private final FailoverManager manager;
    private final Notes notes;

    Loss(DiscoveredCluster discovered, Server primary, FailoverManager manager, Notes notes) {
        this.manager = manager;
        this.discovered = discovered;
        this.primary = primary.snapshot();
        this.name = primary.name();
        this.notes = notes;
    }

    /**
     * Returns whether a failover could lose confirmed commits, and records the related findings.
     *
     * @param successors the standbys of which one would be promoted
     */
    Claim of(List<Server> successors, Databases databases) {
        List<ServerSnapshot.Sender> acknowledging =
                primary.senders().stream().filter(ServerSnapshot.Sender::acknowledges).toList();
        List<String> lost =
                primary.commits()
                        .names()
                        .namesExcept(
                                Stream.concat(
                                                Stream.of(name, primary.clusterName()),
                                                primary.senders().stream()
                                                        .map(ServerSnapshot.Sender::name))
                                        .toList());
        waiting(acknowledging.size(), lost);
        unlogged(databases);
        if (successors.isEmpty()) {
            return discovered.loose().isEmpty()
                    ? Claim.yes(
                            "Any data that is not in a backup, a WAL archive or another copy would be lost.")
                    : Claim.unknown("What could be lost is unknown.");
        }
        if (primary.commits().commitsAsynchronously()) {
            return asynchronous(successors);
        }
        if (primary.commits().level() == null) {
            return unknown(
                    "this session's role, database or connection options override synchronous_commit and hide the server's value: run the check as another role, or in another database");
        }
        List<ServerSnapshot.Sender> others =
                acknowledging.stream()
                        .filter(sender -> !streamsToCandidate(sender, successors))
                        .toList();
        // Each commit is on needed() standbys. It is certain to be on a promotion candidate only
        // if there are fewer other synchronous standbys than that.
        if (others.size() >= primary.commits().names().needed()) {
            return otherReceiversClaim(others, successors);
        }
        List<Server> holders =
                successors.stream()
                        .filter(successor ->
                                acknowledging.stream()
                                        .filter(sender -> !others.contains(sender))
                                        .anyMatch(
                                                sender -> successor.mayStreamFrom(primary, sender)))
                        .toList();
        // An older commit may be only on a standby that was synchronous then.
        if (holders.stream().noneMatch(this::isCurrent)) {
            return unknown(
                    "the synchronous standbys do not have all of the primary's WAL: check again once they have caught up");
        }
        return synchronous(holders, successors, databases);
    }

    /**
     * Returns whether the WAL sender is known to stream to one of the promotion candidates, even if
     * it is unclear to which.
     */
    private boolean streamsToCandidate(ServerSnapshot.Sender sender, List<Server> successors) {
        List<Server> owners = owners(sender);
        return !owners.isEmpty()
                && successors.containsAll(owners)
                && (!isAmbiguous(sender)
                        || discovered.loose().stream()
                                .noneMatch(flow -> flow.sender().name().equals(sender.name())));
    }

    private List<Server> owners(ServerSnapshot.Sender sender) {
        return discovered.standbys().stream()
                .filter(one -> one.mayStreamFrom(primary, sender))
                .toList();
    }

    private boolean isAmbiguous(ServerSnapshot.Sender sender) {
        return owners(sender).stream().anyMatch(owner -> owner.possible().size() > 1);
    }

    /**
     * Returns whether the standby's own WAL position has reached the primary's position, which was
     * read earlier.
     */
    private boolean isCurrent(Server standby) {
        return discovered.snapshots().positions().of(standby.snapshot()) >= primary.position();
    }

    private void waiting(int acknowledging, List<String> lost) {
        int needed = primary.commits().names().needed();
        String missing =
                lost.isEmpty() ? "" : " (not connected: %s)".formatted(Words.list(lost, "and"));
        if (!primary.commits().commitsAsynchronously() && acknowledging < needed) {
            notes.add(
                    ReadinessFinding.urgent(
                            name,
                            "commits are blocked, because each waits for %s and %d can acknowledge it%s: start the standbys, or %s"
                                    .formatted(
                                            Words.count(needed, "standby"),
                                            acknowledging,
                                            missing,
                                            manager.voterRemedy())));
        }
    }

    private void unlogged(Databases databases) {
        databases
                .unlogged()
                .forEach((database, tables) ->
                        notes.addDataLoss(
                                ReadinessFinding.weak(
                                        ReadinessFinding.CLUSTER,
                                        "database %s has %s, whose rows are not replicated: run alter table ... set logged, or accept the data loss"
                                                .formatted(
                                                        database,
                                                        Words.count(tables, "unlogged table")))));
        if (!databases.unseen().isEmpty()) {
            List<String> some = databases.unseen().stream().limit(5).toList();
            int more = databases.unseen().size() - some.size();
            notes.unknown(
                    ReadinessFinding.CLUSTER,
                    "whether database %s%s has unlogged tables, which a failover empties: allow this role to connect there"
                            .formatted(
                                    Words.list(some, "or"),
                                    more == 0 ? "" : " (and " + more + " more)"));
        }
    }

    private Claim asynchronous(List<Server> successors) {
        boolean unnamed = primary.commits().names().needed() == 0;
        if (unnamed) {
            notes.addDataLoss(
                    ReadinessFinding.weak(
                            name,
                            "confirms commits before any standby has them, so a failover can lose them: "
                                    + manager.synchronousRemedy(discovered)));
        }
        return Claim.yes(
                "The last confirmed commits could be lost, since %s waits for no standby%s."
                        .formatted(name, lacks(successors)));
    }

    private Claim otherReceiversClaim(List<ServerSnapshot.Sender> others, List<Server> successors) {
        String who =
                Words.list(others.stream().map(ServerSnapshot.Sender::description).toList(), "and");
        if (others.stream().anyMatch(this::isAmbiguous)) {
            return unknown(
                    "several standbys stream as %s, and neither their addresses nor their WAL positions show which one is synchronous: give each its own application_name"
                            .formatted(
                                    others.stream()
                                            .filter(this::isAmbiguous)
                                            .findFirst()
                                            .orElseThrow()
                                            .name()));
        }
        if (discovered.loose().stream().anyMatch(flow -> others.contains(flow.sender()))) {
            return unknown(
                    "commits are confirmed by %s, which could not be queried".formatted(who));
        }
        notes.addDataLoss(
                ReadinessFinding.weak(
                        name,
                        "confirms commits that are only on %s, which would not take over: make that standby fit to take over, or %s"
                                .formatted(who, manager.voterRemedy())));
        return Claim.yes(
                "The last confirmed commits could be lost, since %s does not wait for a standby that would take over%s."
                        .formatted(name, lacks(successors)));
    }

    private Claim synchronous(List<Server> holders, List<Server> successors, Databases databases) {
        long acknowledging =
                primary.senders().stream().filter(ServerSnapshot.Sender::acknowledges).count();
        boolean eachHasAll =
                acknowledging <= primary.commits().names().needed()
                        && holders.stream().allMatch(one -> one.synchronous() && isCurrent(one));
        String condition = "";
        if (holders.size() > 1 && !eachHasAll) {
            condition =
                    ", if whichever of %s has the most WAL is promoted"
                            .formatted(Words.list(Words.names(holders), "and"));
        } else if (holders.size() < successors.size()) {
            condition = ", if %s is promoted".formatted(Words.list(Words.names(holders), "or"));
        }
        List<String> but = new ArrayList<>();
        primary.fitness().weak().forEach(whose -> but.add("the last commits of " + whose));
        primary.fitness()
                .subscriptions()
                .forEach(one -> but.add("the last rows of subscription " + one.name()));
        if (!primary.fitness().settings().hasCommitGuard()) {
            but.add("commits that reported success although their client canceled them");
        }
        ServerVersion version = primary.fitness().settings().version();
        if (version.synchronousCommitFix().isPresent()) {
            but.add(
                    "commits confirmed just after a start of %s (a bug in PostgreSQL %s)"
                            .formatted(name, version));
        }
        if (!databases.unlogged().isEmpty()) {
            but.add("all rows of unlogged tables");
        }
        if (!databases.unseen().isEmpty() && databases.unlogged().isEmpty()) {
            if (but.isEmpty()) {
                return Claim.unknown(
                        "No confirmed commit would be lost%s; but unlogged tables would be emptied, and not all databases could be checked for them."
                                .formatted(condition));
            }
            but.add("any unlogged tables in the unchecked databases");
        }
        return but.isEmpty()
                ? Claim.no("No confirmed commit would be lost" + condition + ".")
                : Claim.yes(
                        "Only %s could be lost%s.".formatted(Words.list(but, "and"), condition));
    }

    private Claim unknown(String why) {
        notes.unknown(
                ReadinessFinding.CLUSTER, "whether confirmed commits could be lost, since " + why);
        return Claim.unknown("Whether confirmed commits could be lost is unknown.");
    }

    private static String lacks(List<Server> successors) {
        Long least = least(successors);
        return least == null
                ? "; the amount is unknown"
                : ": currently %s of changes, with no upper limit under load"
                        .formatted(Quantity.formatSize(least));
    }

    private static @Nullable Long least(List<Server> standbys) {
        return standbys.stream()
                .map(Server::behind)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }
}
