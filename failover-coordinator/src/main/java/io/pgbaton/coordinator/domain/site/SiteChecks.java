package io.pgbaton.coordinator.domain.site;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverReport.Check;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.domain.site.TakeoverReadiness;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.coordinator.domain.evidence.PoolReachability;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.operations.readiness.Lag;
import io.pgbaton.operations.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pre-flight checks for making the other site the active one. They run before any change, and
 * have no side effects.
 *
 * @param hold the active hold at this site, or null
 * @param pools the monitors' recent observations of this site's pools, by name
 */
public record SiteChecks(
        SiteSnapshot snapshot,
        Topology topology,
        @Nullable Hold hold,
        Map<String, PoolReachability> pools) {
    /**
     * The replication lag that is accepted whatever its size in bytes. The two positions are read
     * at different moments, between which a busy primary writes more than {@link Lag#MAX_BYTES}.
     */
    private static final Duration SHORT_LAG = Duration.ofSeconds(1);

    /** The age from which a readiness check, which normally runs every two minutes, is outdated. */
    private static final Duration CHECK_VALID = Duration.ofMinutes(5);

    /** The checks that only an operator can make pass. */
    private static final Set<String> PERMANENT_CHECKS = Set.of("hold", "files", "restart");

    public SiteChecks {
        pools = Map.copyOf(pools);
    }

    /**
     * Runs the checks at the active site, which is asked to hand over.
     *
     * @param restart why pgbaton cannot restart a node, or empty if it can
     */
    public List<Check> forActiveSite(
            SiteNote.Request request, Judgement judgement, Optional<String> restart) {
        List<Check> checks = new ArrayList<>();
        checks.add(
                new Check(
                        "primary",
                        judgement.verdict() instanceof Verdict.Healthy,
                        "%s is %s: %s"
                                .formatted(
                                        topology.primary(),
                                        judgement.verdict().label(),
                                        judgement.reason())));
        checks.add(checkHold());
        if (topology.pending() != null || topology.ruleWasEdited()) {
            checks.add(new Check("rule", false, "is being changed; try again"));
        }
        if (!request.nodes().equals(declaredNodes(snapshot.spec()))) {
            checks.add(
                    new Check(
                            "files",
                            false,
                            "the sites have different nodes in their cluster files; apply the same file at both sites"));
        }
        checks.add(
                new Check(
                        "restart",
                        restart.isEmpty(),
                        restart.map(why -> why + ", and the old primary has to be stopped")
                                .orElse(
                                        topology.primary()
                                                + " will be stopped by restart.command, and become a standby")));
        List<String> unheard =
                snapshot.spec().remoteNodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(node -> snapshot.of(node).isEmpty())
                        .toList();
        if (!unheard.isEmpty()) {
            checks.add(
                    new Check(
                            "rollback",
                            false,
                            "site %s gets no response from %s, so it could not stay active if the switchover failed"
                                    .formatted(
                                            snapshot.sites().here(), String.join(", ", unheard))));
        }
        snapshot.spec().pools().forEach(pool -> checks.add(PoolReachability.check(pool, pools)));
        return checks;
    }

    /**
     * Runs the checks at the standby site, which asks to become active.
     *
     * @param parts the findings about pgbaton's own components at that site
     */
    public List<Check> forStandbySite(Readiness readiness, List<Finding> parts) {
        List<Check> checks = new ArrayList<>();
        checks.add(checkHold());
        Optional<SiteNodeState> primary =
                snapshot.of(topology.primary()).filter(SiteNodeState::acceptsWrites);
        if (primary.isEmpty()) {
            checks.add(
                    new Check(
                            "link",
                            false,
                            "%s is unreachable or does not accept writes; if site %s is lost, run pgbaton site take --force --reason TEXT"
                                    .formatted(topology.primary(), snapshot.sites().other())));
            return checks;
        }
        for (ClusterSpec.Node node : snapshot.spec().nodes()) {
            Optional<String> against =
                    objection(node, primary.get())
                            .or(() -> lag(node, primary.get()))
                            .or(() ->
                                    node.promotable()
                                            ? readiness.promotionBlockers(node.name())
                                            : Optional.empty());
            checks.add(
                    new Check(
                            "standby",
                            against.isEmpty(),
                            node.name()
                                    + " "
                                    + against.orElse("streams from " + topology.primary())));
        }
        for (Finding finding : parts) {
            checks.add(new Check("services", !preventsFailover(finding), finding.text()));
        }
        if (!readiness.messages().isEmpty()) {
            checks.add(new Check("to fix", true, String.join("; ", readiness.messages())));
        }
        readiness
                .unknown()
                .forEach((node, what) ->
                        checks.add(new Check(SwitchoverReport.UNKNOWN, true, node + ": " + what)));
        snapshot.spec().pools().forEach(pool -> checks.add(PoolReachability.check(pool, pools)));
        return checks;
    }

    /**
     * Determines at the standby site whether it could become active and serve clients. Replication
     * lag does not count, because it only delays a planned takeover.
     *
     * @param checkedAt when the readiness check ran; null if it has not
     * @param parts the findings about pgbaton's own components at that site
     */
    public TakeoverReadiness takeover(
            Readiness readiness, @Nullable Instant checkedAt, List<Finding> parts, Instant now) {
        List<String> problems = new ArrayList<>();
        Stream.concat(
                        Stream.of(checkHold(), candidates()),
                        snapshot.spec().pools().stream()
                                .map(pool -> PoolReachability.check(pool, pools)))
                .filter(check -> !check.passed())
                .forEach(check -> problems.add(check.name() + ": " + check.detail()));
        Optional<SiteNodeState> primary =
                snapshot.of(topology.primary()).filter(SiteNodeState::acceptsWrites);
        for (ClusterSpec.Node node : snapshot.spec().nodes()) {
            primary.flatMap(source -> objection(node, source))
                    .ifPresent(why -> problems.add(node.name() + " " + why));
        }
        parts.stream()
                .filter(SiteChecks::preventsFailover)
                .forEach(finding -> problems.add(finding.text()));
        problems.addAll(readiness.messages());

        List<String> unknown = new ArrayList<>();
        if (checkedAt == null || now.isAfter(checkedAt.plus(CHECK_VALID))) {
            unknown.add("the nodes have not been checked recently");
        }
        if (primary.isEmpty()) {
            unknown.add(topology.primary() + " is unreachable or does not accept writes");
        }
        readiness.unknown().forEach((node, what) -> unknown.add(node + ": " + what));
        readiness.unchecked().forEach(open -> unknown.add(open.node() + ": " + open.text()));

        if (!problems.isEmpty()) {
            return new TakeoverReadiness(
                    now, TakeoverReadiness.State.NOT_READY, checkedAt, problems);
        }
        return new TakeoverReadiness(
                now,
                unknown.isEmpty() ? TakeoverReadiness.State.READY : TakeoverReadiness.State.UNKNOWN,
                checkedAt,
                unknown);
    }

    /** Without enough monitors, the site would become active but could never fail over. */
    private static boolean preventsFailover(Finding finding) {
        return finding.critical() && finding.kind() == Finding.Kind.MONITOR_MISSING;
    }

    /** Returns whether some checks have failed, all of which may pass without anyone's help. */
    public static boolean mayPassSoon(List<Check> checks) {
        List<String> failed =
                checks.stream().filter(check -> !check.passed()).map(Check::name).toList();
        return !failed.isEmpty() && failed.stream().noneMatch(PERMANENT_CHECKS::contains);
    }

    private Optional<String> objection(ClusterSpec.Node node, SiteNodeState primary) {
        SiteNodeState state = snapshot.of(node.name()).orElse(null);
        if (state == null) {
            return Optional.of(
                    "does not respond; start it, or remove it from the cluster file at both sites");
        }
        if (!state.follows(topology.epoch(), node.name())) {
            return Optional.of("does not stream from " + topology.primary());
        }
        if (!node.promotable()) {
            return Optional.empty();
        }
        if (state.delayed()) {
            return Optional.of("applies WAL with a delay, or its replay is paused");
        }
        if (!state.collations().equals(primary.collations())) {
            return Optional.of(
                    "has different collation library versions (%s) than %s (%s), which can corrupt indexes"
                            .formatted(
                                    state.collations(), topology.primary(), primary.collations()));
        }
        return Optional.empty();
    }

    private Optional<String> lag(ClusterSpec.Node node, SiteNodeState primary) {
        return snapshot.of(node.name())
                .filter(standby -> node.promotable() && !hasRecentHeartbeat(standby, primary))
                .map(standby -> primary.replayed().bytes() - standby.replayed().bytes())
                .filter(behind -> behind > Lag.MAX_BYTES)
                .map(behind ->
                        "is " + (behind >> 20) + " MB behind; try again once it has caught up");
    }

    private static boolean hasRecentHeartbeat(SiteNodeState standby, SiteNodeState primary) {
        Instant replayed = standby.heartbeat();
        Instant written = primary.heartbeat();
        return replayed != null && written != null && !replayed.plus(SHORT_LAG).isBefore(written);
    }

    /** Runs the checks for a forced takeover, which does not wait for the other site. */
    public List<Check> forForcedTakeover(SiteActivationRequest.Force force) {
        boolean servedLast = !snapshot.spec().isRemote(topology.primary());
        return List.of(
                checkHold(),
                otherSite(force),
                servedLast ? ownNodes() : candidates(),
                new Check(
                        SiteActivationRequest.LOST,
                        true,
                        servedLast
                                ? "any commits that site %s has acknowledged, if it was active in the meantime; they are saved at that site"
                                        .formatted(snapshot.sites().other())
                                : describeDataLoss()));
    }

    /**
     * Describes the data loss of a forced failover to this site, as far as it can be determined
     * here.
     */
    private String describeDataLoss() {
        return snapshot.candidates().keySet().stream()
                .flatMap(node -> snapshot.completeUntil(node, topology).stream())
                .max(Comparator.naturalOrder())
                .map(until ->
                        "the commits that site %s acknowledged after %s; the amount can be determined only on its nodes"
                                .formatted(
                                        snapshot.sites().other(),
                                        until.truncatedTo(ChronoUnit.SECONDS)))
                .orElse(
                        "unknown, and possibly a lot of data: no node at this site has a heartbeat from site "
                                + snapshot.sites().other());
    }

    private Check otherSite(SiteActivationRequest.Force force) {
        String name = "site " + snapshot.sites().other();
        List<String> writing =
                snapshot.remoteNodes().entrySet().stream()
                        .filter(node -> node.getValue().acceptsWrites())
                        .map(Map.Entry::getKey)
                        .toList();
        if (!writing.isEmpty()) {
            return new Check(
                    name,
                    false,
                    String.join(", ", writing)
                            + " is running and accepts writes; omit --force, or stop it first");
        }
        String silent =
                snapshot.spec().remoteNodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(node ->
                                snapshot.of(node).isEmpty() && !snapshot.refusing().contains(node))
                        .collect(Collectors.joining(", "));
        if (silent.isEmpty()) {
            return new Check(
                    name,
                    true,
                    "none of its nodes accepts writes now; make sure that none does until this command has finished");
        }
        return new Check(
                name,
                force.fenced(),
                "no response from "
                        + silent
                        + (force.fenced()
                                ? "; --fenced confirms that they are powered off or isolated"
                                : ", but only the link may be down; make sure that they are powered off or isolated from all clients, then add --fenced"));
    }

    private Check ownNodes() {
        return new Check(
                "nodes",
                !snapshot.localNodes().isEmpty(),
                snapshot.localNodes().isEmpty()
                        ? "no node of this site responds; start them"
                        : "this site continues with the data that it has");
    }

    private Check candidates() {
        Set<String> there = snapshot.candidates().keySet();
        int needed =
                snapshot.spec().durability().whenShort() == ClusterSpec.WhenShort.DEGRADE ? 1 : 2;
        if (there.size() < needed) {
            return new Check(
                    "standbys",
                    false,
                    there.isEmpty()
                            ? "no promotable standby of this site responds; start them"
                            : "only %s responds, and commits would wait for a second standby; start one, or apply durability.whenShort: degrade"
                                    .formatted(String.join(", ", there)));
        }
        String missing =
                snapshot.spec().nodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(node -> !there.contains(node))
                        .collect(Collectors.joining(", "));
        return new Check(
                "standbys",
                true,
                "the standby with the most WAL among "
                        + String.join(", ", there)
                        + " will be promoted"
                        + (missing.isEmpty()
                                ? ""
                                : "; not considered, although they may have more WAL: " + missing));
    }

    /**
     * Checks the hold. An operator's hold must be released first; pgbaton's own holds block only
     * automatic failovers.
     */
    private Check checkHold() {
        boolean persons = hold != null && hold.kind() == Hold.Kind.OPERATOR;
        return new Check(
                "hold",
                !persons,
                "at site "
                        + snapshot.sites().here()
                        + ": "
                        + (hold != null && persons
                                ? hold.describe() + "; run pgbaton release at that site"
                                : "none"));
    }

    /**
     * Returns the list on which both sites must agree: every node and the site that it belongs to.
     */
    public static List<String> declaredNodes(ClusterSpec spec) {
        Sites sites = Objects.requireNonNull(spec.sites());
        return spec.allNodes().stream()
                .map(node ->
                        node.name()
                                + (spec.isRemote(node.name()) == sites.here().equals(sites.first())
                                        ? " at the second"
                                        : " at the first"))
                .sorted()
                .toList();
    }
}
