package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.Finding.Kind;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects all differences between a cluster's state and its declaration, while no recovery is in
 * progress.
 */
public final class Findings {

    private Findings() {}

    /**
     * Returns the findings for the whole cluster.
     *
     * @param following the standbys that stream from the primary
     * @param reportedElsewhere the nodes that need no alert from this check, usually because
     *     another alert covers them
     */
    public static List<Finding> of(
            ClusterSpec spec,
            Topology topology,
            Judgement judgement,
            Evidence evidence,
            ComponentStatus components,
            Set<String> following,
            Set<String> reportedElsewhere) {
        List<Finding> found = new ArrayList<>();
        WaitingWrites.of(spec, topology, judgement, evidence).ifPresent(found::add);
        found.addAll(
                MissingStandbys.of(
                        spec, topology.primary(), evidence, following, reportedElsewhere));
        found.addAll(SlowNodes.of(spec, evidence));
        found.addAll(ofParts(spec, topology, evidence, components));
        if (acceptsNewConnections(judgement.verdict())) {
            found.addAll(shutPools(components));
        }
        return found;
    }

    /**
     * Returns only the findings about pgbaton's own components, which a standby site needs as soon
     * as it becomes active.
     */
    public static List<Finding> ofParts(
            ClusterSpec spec, Topology topology, Evidence evidence, ComponentStatus components) {
        List<Finding> found =
                new ArrayList<>(BlindSpots.of(spec, topology.primary(), evidence, components));
        found.addAll(missingParts(spec.name(), components));
        return found;
    }

    /**
     * Returns whether the primary accepts new connections. If it does not, the verdict already
     * explains why the pools cannot connect.
     */
    private static boolean acceptsNewConnections(Verdict verdict) {
        return verdict.servesClients() && !(verdict instanceof Verdict.NoLogins);
    }

    private static List<Finding> shutPools(ComponentStatus components) {
        List<Finding> found = new ArrayList<>();
        components
                .poolsShut()
                .forEach((pool, logins) ->
                        found.add(
                                new Finding(
                                        Kind.POOL_SHUT,
                                        pool,
                                        !logins.ownOnly(),
                                        "%s cannot open new server connections through pool %s: %s"
                                                .formatted(
                                                        logins.ownOnly()
                                                                ? "the health-monitor, and possibly clients,"
                                                                : "clients",
                                                        pool,
                                                        logins.detail()))));
        return found;
    }

    private static List<Finding> missingParts(String cluster, ComponentStatus components) {
        List<Finding> found = new ArrayList<>();
        components
                .poolsDown()
                .forEach((pool, why) ->
                        found.add(
                                Finding.critical(
                                        Kind.POOL_DOWN,
                                        pool,
                                        "pool %s %s: %s".formatted(pool, why, poolRemedy(why)))));
        components
                .poolsPaused()
                .forEach((pool, databases) ->
                        found.add(
                                Finding.critical(Kind.POOL_PAUSED, pool, paused(pool, databases))));
        for (String pool : components.poolsWithoutConfigurator()) {
            found.add(
                    Finding.critical(
                            Kind.CONFIGURATOR_MISSING,
                            pool,
                            "no pool-configurator is running for pool %s, so its clients would not be rerouted after the next"
                                            .formatted(pool)
                                    + " failover; start one"));
        }
        if (components.gatewayMissing()) {
            found.add(
                    Finding.warning(
                            Kind.GATEWAY_MISSING,
                            cluster,
                            "no gateway is running, so no alert notifications are sent; start one"));
        }
        if (components.kafkaTrouble() != null) {
            found.add(Finding.warning(Kind.KAFKA_AWAY, cluster, components.kafkaTrouble()));
        }
        if (components.coordinators() == 1) {
            found.add(
                    Finding.warning(
                            Kind.COORDINATOR_MISSING,
                            cluster,
                            "only one failover-coordinator is running; if it stops, there is no failover when the primary"
                                    + " dies. Start another one"));
        }
        found.addAll(storeMembers(components));
        return found;
    }

    private static String paused(String pool, List<String> databases) {
        return "pool %s is paused although no failover or switchover is in progress, so the clients of %s wait: run %s in its console"
                .formatted(
                        pool,
                        String.join(", ", databases),
                        databases.stream()
                                .map("RESUME "::concat)
                                .collect(Collectors.joining(" and ")));
    }

    /**
     * Returns the remedy for an unreachable pool. Matches on the error text, because PgBouncer has
     * no specific SQLSTATE for a rejected login.
     */
    private static String poolRemedy(String why) {
        return why.matches("(?s).*(authentication failed|not allowed|no such user|password).*")
                ? "pgbaton cannot log in to its console, and may be unable to redirect its clients; compare the pool's credentials in the cluster file with its own settings"
                : "its clients cannot connect; start it";
    }

    private static List<Finding> storeMembers(ComponentStatus components) {
        List<Finding> found = new ArrayList<>();
        int members = components.etcdVoters();
        int left = members - components.storeMissing().size();
        for (String member : components.storeMissing()) {
            boolean last = left - 1 < members / 2 + 1;
            found.add(
                    new Finding(
                            Kind.ETCD_MEMBER_MISSING,
                            member,
                            last,
                            "etcd member %s does not respond%s; start it, or see its log"
                                    .formatted(
                                            member,
                                            last
                                                    ? ", and losing one more member would cost the quorum and prevent failovers"
                                                    : "")));
        }
        for (String member : components.storeFilling()) {
            found.add(
                    Finding.warning(
                            Kind.ETCD_FULL,
                            member,
                            "etcd member %s has used most of its space quota, and will reject writes once it is full; run etcdctl compact and etcdctl defrag, or raise --quota-backend-bytes"
                                    .formatted(member)));
        }
        for (String member : components.storeLearners()) {
            found.add(
                    Finding.warning(
                            Kind.ETCD_LEARNER,
                            member,
                            "etcd member %s is a learner and does not count toward the quorum; run etcdctl member promote"
                                    .formatted(member)));
        }
        return found;
    }
}
