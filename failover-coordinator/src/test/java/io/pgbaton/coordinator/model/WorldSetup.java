package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.SiteText;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a world is made of: its nodes, its first rule, and which of the specification's fixes are
 * switched off in it.
 *
 * @param nodes p, the first primary, and the standbys v, w, x
 * @param voters the standbys of the first rule
 * @param n of the first rule
 * @param fenceReaches whether the early fence (step 2) may reach the old primary; no step rests on
 *     it
 * @param lags which processes may read their files later than the postmaster
 * @param legacy whether it is not adopted yet: p and its standbys were set up by hand
 * @param shut nodes whose pg_hba.conf lets no standby in
 * @param off the fixes that are switched off
 * @param sites whether there are two: a with p and the voters, and b with x and y
 * @param copies whether the address of a node may lead to an old copy of it
 */
record WorldSetup(
        List<String> nodes,
        Set<String> voters,
        int n,
        boolean fenceReaches,
        Set<Lag> lags,
        boolean legacy,
        Set<String> shut,
        Set<Fix> off,
        boolean sites,
        boolean copies) {

    /** Children of a postmaster. */
    enum Lag {
        WALSENDERS,
        STARTUP
    }

    static final String CLUSTER = "model";
    static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    static final List<String> ALL = List.of("p", "v", "w", "x", "y", "z");
    static final List<String> AT_SECOND = List.of("x", "y");
    static final List<String> VANTAGES = List.of("a", "b", "c");

    /** So many nodes, ANY n of all standbys, nothing switched off. */
    static WorldSetup of(int nodes, int n) {
        List<String> names = ALL.subList(0, nodes);
        Set<String> voters = Set.copyOf(names.subList(1, nodes));
        return new WorldSetup(
                names, voters, n, false, Set.of(), false, Set.of(), Set.of(), false, false);
    }

    /** Site a serves with so many nodes and ANY 1, and b follows. Of two, w is never there. */
    static WorldSetup twoSites(int atFirst) {
        Set<String> voters = Set.copyOf(ALL.subList(1, atFirst));
        return new WorldSetup(
                ALL.subList(0, 5),
                voters,
                1,
                false,
                Set.of(),
                false,
                Set.of(),
                Set.of(),
                true,
                false);
    }

    WorldSetup without(Fix... fixes) {
        Set<Fix> all = EnumSet.noneOf(Fix.class);
        all.addAll(List.of(fixes));
        return new WorldSetup(
                nodes, voters, n, fenceReaches, lags, legacy, shut, all, sites, copies);
    }

    WorldSetup voters(String... names) {
        return new WorldSetup(
                nodes, Set.of(names), n, fenceReaches, lags, legacy, shut, off, sites, copies);
    }

    WorldSetup withEarlyFence() {
        return new WorldSetup(nodes, voters, n, true, lags, legacy, shut, off, sites, copies);
    }

    WorldSetup lagging(Lag... which) {
        return new WorldSetup(
                nodes, voters, n, fenceReaches, Set.of(which), legacy, shut, off, sites, copies);
    }

    WorldSetup notAdopted() {
        return new WorldSetup(nodes, voters, n, fenceReaches, lags, true, shut, off, sites, copies);
    }

    WorldSetup shut(String... which) {
        return new WorldSetup(
                nodes, voters, n, fenceReaches, lags, legacy, Set.of(which), off, sites, copies);
    }

    WorldSetup withCopies() {
        return new WorldSetup(nodes, voters, n, fenceReaches, lags, legacy, shut, off, sites, true);
    }

    WorldSetup named(List<String> names) {
        return new WorldSetup(
                names, voters, n, fenceReaches, lags, legacy, shut, off, sites, copies);
    }

    boolean has(Fix fix) {
        return !off.contains(fix);
    }

    ClusterSpec spec() {
        return spec(n, "");
    }

    /**
     * Another cluster file of the same nodes.
     *
     * @param asked acknowledgements that it asks for
     * @param unwanted the node that may not be a voter; empty: none
     */
    ClusterSpec spec(int asked, String unwanted) {
        return ClusterSpecReader.read(yaml(asked, unwanted), "the model");
    }

    /** The cluster file as one of two sites has it. */
    ClusterSpec specAt(String site) {
        String both = yaml(n, "") + "  sites: { first: a, second: b }\n";
        return ClusterSpecReader.read(SiteText.at(both, site), "the model");
    }

    private String yaml(int asked, String unwanted) {
        StringBuilder yaml =
                new StringBuilder(
                        """
                        apiVersion: pgbaton.io/v1
                        kind: Cluster
                        metadata: { name: model }
                        spec:
                          engine: streaming
                          nodes:
                        """);
        for (String node : nodes) {
            boolean second = AT_SECOND.contains(node);
            if (!sites || second || node.equals("p") || voters.contains(node)) {
                String site = sites ? ", site: " + (second ? "b" : "a") : "";
                yaml.append(
                        "    - { name: %s, host: %s.invalid, promotable: %s%s }%n"
                                .formatted(node, node, !node.equals(unwanted), site));
            }
        }
        yaml.append(
                """
                  credentials:
                    control: { user: c, passwordFile: /nowhere/c }
                    monitor: { user: m, passwordFile: /nowhere/m }
                    replication: { user: r, passFile: /nowhere/r }
                  durability: { synchronousStandbys: %d }
                  failover: { vantages: [a, b, c], blockAfter: 0s }
                """
                        .formatted(asked));
        return yaml.toString();
    }

    Topology adopted() {
        return new Topology(Epoch.FIRST, "p", rule(1, "p", voters, n), null, 1, NOW, "adopted");
    }

    static DurabilityRule rule(long epoch, String primary, Collection<String> voters, int n) {
        return new DurabilityRule(new Epoch(epoch), primary, new TreeSet<>(voters), n);
    }
}
