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
 * What stands against a move of the writes between the sites, before anything is touched. Pure.
 *
 * @param hold the one in force at this site; null: none
 * @param pools by name, what the monitors saw of this site's pools lately
 */
public record SiteChecks(
        SiteSight sight,
        Topology topology,
        @Nullable Hold hold,
        Map<String, PoolReachability> pools) {
    /** More is not sent and replayed while clients wait. */
    private static final long MOST_BEHIND = 16L << 20;

    public SiteChecks {
        pools = Map.copyOf(pools);
    }

    /**
     * At the site that is asked to hand the writes over.
     *
     * @param restart why nobody can restart a node; empty: somebody can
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
     * At the site that asks for the writes.
     *
     * @param parts what is wrong with pgbaton's own parts there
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
            // Without enough monitors a site would serve, and never fail over.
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

    /** At a site that does not wait for the other one. */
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

    /** What a forced move to this site loses, as far as can be known here. */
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

    /** A person's hold is for a person to end; pgbaton's own are for automation. */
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

    /** What two sites must agree on: which nodes there are, and where. */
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
