package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.SiteNote;
import io.pgbaton.cluster.domain.SiteTake;
import io.pgbaton.cluster.domain.SwitchoverReport;
import io.pgbaton.cluster.domain.SwitchoverReport.Check;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.operations.readiness.Readiness;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The pre-flight checks for making the other site the active one. They run before any change, and
 * have no side effects.
 *
 * @param hold the active hold at this site, or null
 * @param pools the monitors' recent observations of this site's pools, by name
 */
public record SiteChecks(
        SiteSight sight,
        Topology topology,
        @Nullable Hold hold,
        Map<String, PoolReachability> pools) {
    /**
     * The maximum replication lag in bytes. Clients wait while the remaining WAL is sent and
     * replayed.
     */
    private static final long MOST_BEHIND = 16L << 20;

    public SiteChecks {
        pools = Map.copyOf(pools);
    }

    /**
     * Runs the checks at the active site, which is asked to hand over.
     *
     * @param restart why pgbaton cannot restart a node, or empty if it can
     */
    public List<Check> giving(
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
        checks.add(held());
        if (topology.pending() != null) {
            checks.add(new Check("rule", false, "is being changed; ask again"));
        }
        if (!request.nodes().equals(declared(sight.spec()))) {
            checks.add(
                    new Check(
                            "files",
                            false,
                            "the sites have different nodes in their cluster files; apply the same file at both"));
        }
        checks.add(
                new Check(
                        "restart",
                        restart.isEmpty(),
                        restart.map(why -> why + ", and the old primary has to be stopped")
                                .orElse(
                                        topology.primary()
                                                + " is stopped by restart.command, and follows")));
        List<String> unheard =
                sight.spec().farNodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(node -> sight.of(node).isEmpty())
                        .toList();
        if (!unheard.isEmpty()) {
            checks.add(
                    new Check(
                            "way back",
                            false,
                            "site %s gets no answer from %s, and could not keep the writes if the move broke off"
                                    .formatted(sight.sites().here(), String.join(", ", unheard))));
        }
        sight.spec().pools().forEach(pool -> checks.add(PoolReachability.check(pool, pools)));
        return checks;
    }

    /**
     * Runs the checks at the standby site, which asks to become active.
     *
     * @param parts the findings about pgbaton's own components at that site
     */
    public List<Check> taking(Readiness readiness, List<Finding> parts) {
        List<Check> checks = new ArrayList<>();
        checks.add(held());
        Optional<NodeLook> primary = sight.of(topology.primary()).filter(NodeLook::takesWrites);
        if (primary.isEmpty()) {
            checks.add(
                    new Check(
                            "link",
                            false,
                            "%s is not seen to take the writes; if site %s is lost: pgbaton site take --force --reason TEXT"
                                    .formatted(topology.primary(), sight.sites().other())));
            return checks;
        }
        for (ClusterSpec.Node node : sight.spec().nodes()) {
            Optional<String> against =
                    objection(node, primary.get())
                            .or(
                                    () ->
                                            node.promotable()
                                                    ? readiness.against(node.name())
                                                    : Optional.empty());
            checks.add(
                    new Check(
                            "standby",
                            against.isEmpty(),
                            node.name() + " " + against.orElse("follows " + topology.primary())));
        }
        for (Finding finding : parts) {
            // Without enough monitors, the site would become active but could never fail over.
            checks.add(
                    new Check(
                            "services",
                            !(finding.critical() && finding.kind() == Finding.Kind.MONITOR_MISSING),
                            finding.text()));
        }
        if (!readiness.told().isEmpty()) {
            checks.add(new Check("to mend", true, String.join("; ", readiness.told())));
        }
        readiness
                .unknown()
                .forEach(
                        (node, what) ->
                                checks.add(
                                        new Check(
                                                SwitchoverReport.UNKNOWN,
                                                true,
                                                node + ": " + what)));
        sight.spec().pools().forEach(pool -> checks.add(PoolReachability.check(pool, pools)));
        return checks;
    }

    private Optional<String> objection(ClusterSpec.Node node, NodeLook primary) {
        NodeLook look = sight.of(node.name()).orElse(null);
        if (look == null) {
            return Optional.of(
                    "does not answer: start it, or take it out of the file at both sites");
        }
        if (!look.follows(topology.epoch(), node.name())) {
            return Optional.of("does not follow " + topology.primary());
        }
        if (!node.promotable()) {
            return Optional.empty();
        }
        if (look.delayed()) {
            return Optional.of("applies WAL late, or its replay is paused");
        }
        if (!look.collations().equals(primary.collations())) {
            return Optional.of(
                    "sorts text by other libraries (%s) than %s (%s), which damages indexes"
                            .formatted(
                                    look.collations(), topology.primary(), primary.collations()));
        }
        long behind = primary.replayed().bytes() - look.replayed().bytes();
        return behind > MOST_BEHIND
                ? Optional.of(
                        "is " + (behind >> 20) + " MB behind; ask again once it has caught up")
                : Optional.empty();
    }

    /** Runs the checks for a forced takeover, which does not wait for the other site. */
    public List<Check> forced(SiteTake.Force force) {
        boolean servedLast = !sight.spec().isFar(topology.primary());
        return List.of(
                held(),
                otherSite(force),
                servedLast ? ownNodes() : candidates(),
                new Check(
                        SiteTake.LOST,
                        true,
                        servedLast
                                ? "if site %s has served meanwhile, what it acknowledged; it is kept aside there"
                                        .formatted(sight.sites().other())
                                : lost()));
    }

    /**
     * Describes the data loss of a forced failover to this site, as far as it can be determined
     * here.
     */
    private String lost() {
        return sight.candidates().keySet().stream()
                .flatMap(node -> sight.completeUntil(node, topology).stream())
                .max(Comparator.naturalOrder())
                .map(
                        until ->
                                "what site %s acknowledged after %s; how much that is, only its nodes know"
                                        .formatted(
                                                sight.sites().other(),
                                                until.truncatedTo(ChronoUnit.SECONDS)))
                .orElse(
                        "not known, and maybe much: no node here has a heartbeat of site "
                                + sight.sites().other());
    }

    private Check otherSite(SiteTake.Force force) {
        String name = "site " + sight.sites().other();
        List<String> writing =
                sight.far().entrySet().stream()
                        .filter(node -> node.getValue().takesWrites())
                        .map(Map.Entry::getKey)
                        .toList();
        if (!writing.isEmpty()) {
            return new Check(
                    name,
                    false,
                    String.join(", ", writing)
                            + " answers and takes writes: leave --force out, or stop it first");
        }
        String silent =
                sight.spec().farNodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(
                                node ->
                                        sight.of(node).isEmpty()
                                                && !sight.refusing().contains(node))
                        .collect(Collectors.joining(", "));
        if (silent.isEmpty()) {
            return new Check(
                    name,
                    true,
                    "none of its nodes takes writes now; keep it so until this is done");
        }
        return new Check(
                name,
                force.fenced(),
                "no word from "
                        + silent
                        + (force.fenced()
                                ? "; off on your word"
                                : ", and a cut link looks the same: make sure that they are off, or cut from all clients, then say --fenced"));
    }

    private Check ownNodes() {
        return new Check(
                "nodes",
                !sight.home().isEmpty(),
                sight.home().isEmpty()
                        ? "no node of this site answers; start them"
                        : "this site goes on with the data that it has");
    }

    private Check candidates() {
        Set<String> there = sight.candidates().keySet();
        int needed = sight.spec().durability().whenShort() == ClusterSpec.WhenShort.DEGRADE ? 1 : 2;
        if (there.size() < needed) {
            return new Check(
                    "standbys",
                    false,
                    there.isEmpty()
                            ? "no promotable standby of this site answers; start them"
                            : "only %s answers, and commits would wait for a second one: start that, or apply durability.whenShort: degrade"
                                    .formatted(String.join(", ", there)));
        }
        String missing =
                sight.spec().nodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(node -> !there.contains(node))
                        .collect(Collectors.joining(", "));
        return new Check(
                "standbys",
                true,
                "the furthest of "
                        + String.join(", ", there)
                        + " is promoted"
                        + (missing.isEmpty() ? "" : "; not asked, and may have more: " + missing));
    }

    /**
     * Checks the hold. An operator's hold must be released first; pgbaton's own holds block only
     * automatic failovers.
     */
    private Check held() {
        boolean persons = hold != null && hold.kind() == Hold.Kind.OPERATOR;
        return new Check(
                "hold",
                !persons,
                "at site "
                        + sight.sites().here()
                        + ": "
                        + (hold != null && persons
                                ? hold.told() + "; pgbaton release there"
                                : "none"));
    }

    /**
     * Returns the list on which both sites must agree: every node and the site that it belongs to.
     */
    public static List<String> declared(ClusterSpec spec) {
        Sites sites = Objects.requireNonNull(spec.sites());
        return spec.allNodes().stream()
                .map(
                        node ->
                                node.name()
                                        + (spec.isFar(node.name())
                                                        == sites.here().equals(sites.first())
                                                ? " at the second"
                                                : " at the first"))
                .sorted()
                .toList();
    }
}
