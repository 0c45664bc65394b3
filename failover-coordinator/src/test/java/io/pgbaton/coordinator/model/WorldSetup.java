package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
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
 * The configuration of a {@link World}: its nodes, its first quorum rule, and the fixes that are
 * disabled.
 *
 * @param nodes the first primary p, followed by the standbys v, w, x and so on
 * @param voters the voters of the first rule
 * @param n the n of the first rule
 * @param fenceReaches whether the early fence (step 2) can reach the old primary; no step depends
 *     on it
 * @param lags the processes that may reload their configuration later than the postmaster
 * @param legacy whether the cluster was set up manually and is not yet adopted
 * @param shut the nodes whose pg_hba.conf rejects all standbys
 * @param off the disabled fixes
 * @param sites whether there are two sites: a with p and the voters, and b with x and y
 * @param copies whether a node's address may point to an old copy of the node
 * @param limits whether a node may be restarted with a higher {@code max_connections}
 * @param consumer whether a consumer reads a failover slot, of which every node has a copy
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
        boolean copies,
        boolean limits,
        boolean consumer) {

    /** The child processes of a postmaster that may reload their configuration late. */
    enum Lag {
        WALSENDERS,
        STARTUP
    }

    static final String CLUSTER = "model";
    static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    static final List<String> ALL = List.of("p", "v", "w", "x", "y", "z");
    static final List<String> AT_SECOND = List.of("x", "y");
    static final List<String> VANTAGES = List.of("a", "b", "c");

    /**
     * Returns a setup with this many nodes, {@code ANY n} of all standbys, and all fixes enabled.
     */
    static WorldSetup of(int nodes, int n) {
        List<String> names = ALL.subList(0, nodes);
        Set<String> voters = Set.copyOf(names.subList(1, nodes));
        return new WorldSetup(
                names, voters, n, false, Set.of(), false, Set.of(), Set.of(), false, false, false,
                false);
    }

    /**
     * Returns a setup in which site a is active, with this many nodes and {@code ANY 1}, and b is
     * the standby site. With two nodes at a, w does not exist.
     */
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
                false,
                false,
                false);
    }

    WorldSetup without(Fix... fixes) {
        Set<Fix> all = EnumSet.noneOf(Fix.class);
        all.addAll(List.of(fixes));
        return new WorldSetup(
                nodes,
                voters,
                n,
                fenceReaches,
                lags,
                legacy,
                shut,
                all,
                sites,
                copies,
                limits,
                consumer);
    }

    WorldSetup voters(String... names) {
        return new WorldSetup(
                nodes,
                Set.of(names),
                n,
                fenceReaches,
                lags,
                legacy,
                shut,
                off,
                sites,
                copies,
                limits,
                consumer);
    }

    WorldSetup withEarlyFence() {
        return new WorldSetup(
                nodes, voters, n, true, lags, legacy, shut, off, sites, copies, limits, consumer);
    }

    WorldSetup lagging(Lag... which) {
        return new WorldSetup(
                nodes,
                voters,
                n,
                fenceReaches,
                Set.of(which),
                legacy,
                shut,
                off,
                sites,
                copies,
                limits,
                consumer);
    }

    WorldSetup notAdopted() {
        return new WorldSetup(
                nodes,
                voters,
                n,
                fenceReaches,
                lags,
                true,
                shut,
                off,
                sites,
                copies,
                limits,
                consumer);
    }

    WorldSetup rejectingStandbys(String... which) {
        return new WorldSetup(
                nodes,
                voters,
                n,
                fenceReaches,
                lags,
                legacy,
                Set.of(which),
                off,
                sites,
                copies,
                limits,
                consumer);
    }

    WorldSetup withCopies() {
        return new WorldSetup(
                nodes,
                voters,
                n,
                fenceReaches,
                lags,
                legacy,
                shut,
                off,
                sites,
                true,
                limits,
                consumer);
    }

    WorldSetup withLimits() {
        return new WorldSetup(
                nodes,
                voters,
                n,
                fenceReaches,
                lags,
                legacy,
                shut,
                off,
                sites,
                copies,
                true,
                consumer);
    }

    WorldSetup withConsumer() {
        return new WorldSetup(
                nodes,
                voters,
                n,
                fenceReaches,
                lags,
                legacy,
                shut,
                off,
                sites,
                copies,
                limits,
                true);
    }

    WorldSetup named(List<String> names) {
        return new WorldSetup(
                names,
                voters,
                n,
                fenceReaches,
                lags,
                legacy,
                shut,
                off,
                sites,
                copies,
                limits,
                consumer);
    }

    boolean has(Fix fix) {
        return !off.contains(fix);
    }

    ClusterSpec spec() {
        return spec(n, "");
    }

    /**
     * Returns a variant of the cluster file with the same nodes.
     *
     * @param asked the value of {@code synchronousStandbys}
     * @param unwanted the node that is not promotable, or empty for none
     */
    ClusterSpec spec(int asked, String unwanted) {
        return ClusterSpecReader.read(yaml(asked, unwanted), "the model");
    }

    /** Returns the cluster file as one of two sites sees it. */
    ClusterSpec specAt(String site) {
        String both = yaml(n, "") + "  sites: { first: a, second: b }\n";
        return ClusterSpecReader.read(SiteText.forSite(both, site), "the model");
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
        return yaml + (consumer ? "  parameters: { sync_replication_slots: on }\n" : "");
    }

    Topology adopted() {
        return new Topology(Epoch.FIRST, "p", rule(1, "p", voters, n), null, 1, NOW, "adopted");
    }

    static QuorumRule rule(long epoch, String primary, Collection<String> voters, int n) {
        return new QuorumRule(new Epoch(epoch), primary, new TreeSet<>(voters), n);
    }
}
