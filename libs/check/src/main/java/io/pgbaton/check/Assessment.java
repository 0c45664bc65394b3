package io.pgbaton.check;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the outcome of a failover from the collected server state. Only the standby comparison
 * may open further connections.
 */
final class Assessment {

    private final DiscoveredCluster discovered;
    private final FailoverManager manager;
    private final Databases databases;
    private final ServerRules.Comparison comparison;
    private final Notes notes = new Notes();

    /** The reason why each unfit standby would not take over, by standby name. */
    private final Map<String, String> blockers = new HashMap<>();

    Assessment(
            DiscoveredCluster discovered,
            FailoverManager manager,
            Databases databases,
            ServerRules.Comparison comparison) {
        this.comparison = comparison;
        this.discovered = discovered;
        this.manager = manager;
        this.databases = databases;
    }

    /**
     * Evaluates the cluster and builds the report. Must be called only once.
     *
     * @param named the servers listed in the connection string
     * @param resolver resolves a host name to its address
     */
    CheckReport report(
            List<NodeAddress> named,
            Function<String, Optional<InetAddress>> resolver,
            Instant now) {
        Missing.recordFindings(discovered, manager, named, notes);
        ServerRules rules = new ServerRules(discovered, manager, comparison);
        Readiness readiness = rules.evaluate(resolver, now, notes);
        if (discovered.primaries().size() != 1) {
            String summary = withoutOnePrimary();
            readiness.defects().forEach(notes::add);
            return report(
                    summary,
                    null,
                    List.of(),
                    CheckReport.Answer.UNKNOWN,
                    CheckReport.Answer.UNKNOWN,
                    CheckReport.Answer.UNKNOWN);
        }
        Server primary = discovered.primaries().getFirst();
        if (Boolean.TRUE.equals(primary.snapshot().commits().readOnly())) {
            notes.add(
                    ReadinessFinding.urgent(
                            primary.name(),
                            "rejects writes because default_transaction_read_only is on: find out who set it, then reset it"));
        }
        if (primary.snapshot().fitness().wal().unarchived() != null) {
            notes.addDataLoss(
                    ReadinessFinding.weak(
                            primary.name(),
                            "cannot archive its WAL, so the archive lacks the newest changes and pg_wal is growing: fix archive_command or archive_library; see the server log for the errors"));
        }
        List<Server> allowed =
                discovered.standbys().stream()
                        .filter(standby -> manager.exclusionReason(standby).isEmpty())
                        .toList();
        // If the manager would promote no standby, an operator can still choose any of them.
        List<Server> choice = allowed.isEmpty() ? discovered.standbys() : allowed;
        List<Server> fit =
                discovered.standbys().stream()
                        .filter(standby -> isFit(standby, readiness))
                        .toList();
        List<Server> successors = choice.stream().filter(fit::contains).toList();
        Succession succession = new Succession(discovered, manager, successors);
        succession.note(notes);
        succession.blocked().forEach(name -> blockers.put(name, "would not restore writes"));
        Claim loss =
                new Loss(discovered, primary, manager, notes)
                        .of(successors.isEmpty() ? choice : successors, databases);
        Claim acts = manager.wouldFailOver(discovered, allowed, rules.spec(), notes);
        Claim writes =
                successors.isEmpty()
                        ? claimWithoutCandidate(primary, fit)
                        : succession.writesResumeClaim(acts.answer());
        successors.forEach(successor ->
                StandbyFitness.recordPromotionRisks(successor, discovered, manager, notes));
        LogicalSlots.noteUnprotected(primary, notes);
        readiness.defects().forEach(notes::add);
        String first = "If %s died now, %s".formatted(primary.name(), writes.sentence());
        return report(
                discovered.hasNoStandby()
                        ? first + " " + loss.sentence()
                        : String.join(" ", first, acts.sentence(), loss.sentence()),
                primary.name(),
                succession.successors(),
                writes.answer(),
                acts.answer(),
                loss.answer());
    }

    private boolean isFit(Server standby, Readiness readiness) {
        Optional<StandbyFitness.Blocker> found =
                StandbyFitness.promotionBlocker(standby, readiness);
        found.map(StandbyFitness.Blocker::what)
                .or(() -> manager.exclusionReason(standby))
                .ifPresent(what -> blockers.put(standby.name(), what));
        found.filter(blocker -> blocker.remedy() != null)
                .ifPresent(blocker ->
                        notes.add(
                                ReadinessFinding.weak(
                                        standby.name(),
                                        "cannot take over immediately, because it "
                                                + blocker.what()
                                                + ": "
                                                + blocker.remedy())));
        return found.isEmpty();
    }

    /**
     * Returns the answer to whether writes would resume, for the case that no eligible standby is
     * fit to take over.
     *
     * @param fit the standbys that could take over, although the manager would not choose them
     */
    private Claim claimWithoutCandidate(Server primary, List<Server> fit) {
        if (!discovered.loose().isEmpty()) {
            return Claim.unknown(
                    "it is unknown whether a standby could take over: %s could not be queried."
                            .formatted(Words.count(discovered.loose().size(), "standby")));
        }
        if (discovered.standbys().isEmpty()) {
            notes.add(
                    ReadinessFinding.unfit(
                            primary.name(),
                            "no standby streams from it: start one, or create one with pg_basebackup -R on another host"));
            return Claim.no("no known standby could take over: none streams from it.");
        }
        String which =
                fit.isEmpty()
                        ? "no standby"
                        : "no standby that %s may promote".formatted(manager.name());
        notes.add(
                ReadinessFinding.unfit(
                        ReadinessFinding.CLUSTER,
                        which
                                + " is fit to take over: fix the problems reported for each standby"));
        // An unfit standby can often still be promoted, with a delay or with data loss.
        return Claim.unknown(which + " would be fit to take over.");
    }

    private String withoutOnePrimary() {
        List<String> primaries = Words.names(discovered.primaries());
        if (primaries.isEmpty()) {
            boolean streams =
                    discovered.servers().stream()
                            .filter(server -> server.stream() == null)
                            .map(server -> server.snapshot().receiver())
                            .anyMatch(receiver -> receiver != null && receiver.streams());
            if (streams) {
                notes.unknown(
                        ReadinessFinding.CLUSTER,
                        "where the primary is, because the standbys' upstream server could not be queried: add its address and port to the host list");
            } else {
                notes.add(
                        ReadinessFinding.urgent(
                                ReadinessFinding.CLUSTER,
                                "all servers that respond are standbys, and none streams from a primary: check whether the primary is running, and add it to the host list if the standbys replay from a WAL archive; promote a standby only once the primary is known to be down"));
            }
            return "No primary responds%s, so the outcome of a failover is unknown."
                    .formatted(streams ? " to this check" : ", and no standby streams from one");
        }
        notes.add(
                ReadinessFinding.urgent(
                        ReadinessFinding.CLUSTER,
                        "%s are primaries with the same system identifier (split brain), and writes to one are missing on the other. If one is a separate copy, remove it from the host list. Otherwise route all clients to one, stop the rest, and keep their data until it is compared"
                                .formatted(Words.list(primaries, "and"))));
        return "The cluster has a split brain, unless one server is a separate copy: %s each act as a primary, and writes may be getting lost now."
                .formatted(Words.list(primaries, "and"));
    }

    private CheckReport report(
            String summary,
            @Nullable String primary,
            List<String> successors,
            CheckReport.Answer writes,
            CheckReport.Answer automatic,
            CheckReport.Answer loss) {
        List<CheckReport.Finding> findings = notes.findings();
        List<CheckReport.Finding> unknown = notes.unknown();
        CheckReport.Verdict verdict =
                Stream.concat(findings.stream(), unknown.stream())
                        .map(CheckReport.Finding::severity)
                        .max(Comparator.naturalOrder())
                        .orElse(CheckReport.Verdict.GOOD);
        return new CheckReport(
                summary,
                verdict,
                primary,
                successors,
                writes,
                manager.name(),
                automatic,
                loss,
                discovered.servers().stream().map(this::node).toList(),
                findings,
                unknown);
    }

    private CheckReport.Node node(Server server) {
        ServerSnapshot snapshot = server.snapshot();
        Streams.Flow stream = server.stream();
        return new CheckReport.Node(
                server.name(),
                snapshot.address().endpoint(),
                snapshot.major(),
                snapshot.standby() ? CheckReport.Role.STANDBY : CheckReport.Role.PRIMARY,
                stream == null ? null : discovered.name(stream.upstream()),
                server.synchronous(),
                snapshot.standby() ? server.behind() : null,
                blockers.get(server.name()));
    }
}
