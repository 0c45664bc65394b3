package io.pgbaton.operator.status;

import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.Headline;
import io.pgbaton.operations.status.HealthProblems;
import io.pgbaton.operations.status.PoolCondition;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.BatonClusterStatus;
import io.pgbaton.operator.resource.BatonClusterStatus.Condition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Translates an observation into the status of a resource. What is unknown is never reported as
 * good.
 */
public record StatusReport(Observation seen) {

    public static final String ACCEPTED = "Accepted";
    public static final String CONFIGURED = "Configured";
    public static final String READY = "Ready";
    public static final String HEALTHY = "Healthy";
    public static final String FAILOVER_POSSIBLE = "FailoverPossible";
    public static final String BACKED_UP = "BackedUp";
    public static final String PROGRESSING = "Progressing";
    public static final String RESTART_PENDING = "RestartPending";

    /**
     * Returns the new status. A condition keeps its transition time as long as its status is the
     * same.
     */
    public BatonClusterStatus forResource(BatonCluster resource, Instant now) {
        long generation = resource.getMetadata().getGeneration();
        Optional<BatonClusterStatus> before = Optional.ofNullable(resource.getStatus());
        Finding healthy = unlessImporting(ofCluster(this::healthy));
        Finding failover = ofCluster(this::failoverPossible);
        Map<String, Finding> findings = new LinkedHashMap<>();
        findings.put(ACCEPTED, seen.accepted());
        findings.put(CONFIGURED, seen.configured());
        findings.put(READY, unlessImporting(ofCluster(this::ready)));
        findings.put(HEALTHY, healthy);
        findings.put(FAILOVER_POSSIBLE, failover);
        findings.put(BACKED_UP, seen.backups().condition());
        findings.put(PROGRESSING, progressing());
        findings.put(RESTART_PENDING, ofCluster(this::restartPending));
        List<Condition> conditions = new ArrayList<>();
        findings.forEach((type, found) ->
                conditions.add(
                        new Condition(
                                type,
                                found.status(),
                                found.reason(),
                                found.message(),
                                generation,
                                before.flatMap(status -> status.condition(type))
                                        .filter(old -> old.status().equals(found.status()))
                                        .map(Condition::lastTransitionTime)
                                        .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString()))));
        return new BatonClusterStatus(
                generation,
                Names.of(resource).cluster(),
                seen.version(),
                seen.nodes().names(PodGroup.Member::ready).size()
                        + "/"
                        + resource.getSpec().nodes(),
                Optional.ofNullable(seen.cluster())
                        .map(ClusterStatus::topology)
                        .map(Topology::primary)
                        .orElse(null),
                switch (failover.status()) {
                    case "True" -> "possible";
                    case "False" ->
                            List.of(Finding.SHARED_HOST, Finding.SHARED_ZONE)
                                            .contains(failover.reason())
                                    ? "limited"
                                    : "refused";
                    default -> "unknown";
                },
                seen.backups().last(),
                mostImportant(healthy).reason(),
                conditions);
    }

    private Finding mostImportant(Finding healthy) {
        if (!seen.accepted().isTrue()) {
            return seen.accepted();
        }
        if (seen.configured().isFalse()) {
            return seen.configured();
        }
        if (seen.progressing().isTrue()) {
            return seen.progressing();
        }
        return healthy.isTrue() && !seen.configured().isTrue() ? seen.configured() : healthy;
    }

    private Finding unlessImporting(Finding found) {
        Finding importing = seen.importing();
        return importing != null && found.isTrue() ? importing : found;
    }

    private Finding progressing() {
        Finding importing = seen.importing();
        return importing != null
                        && importing.reason().equals(ImportStatus.IMPORTING)
                        && seen.progressing().isFalse()
                ? Finding.yes(importing.reason(), importing.message())
                : seen.progressing();
    }

    private Finding ofCluster(Function<ClusterStatus, Finding> condition) {
        ClusterStatus cluster = seen.cluster();
        return cluster == null ? seen.unavailable() : condition.apply(cluster);
    }

    private Finding ready(ClusterStatus cluster) {
        String headline = Headline.of(cluster).text();
        if (!Headline.writable(cluster)) {
            return Finding.no("NotWritable", headline);
        }
        Set<String> reachable = Set.copyOf(seen.pools().names(PodGroup.Member::ready));
        return cluster.pools().stream()
                        .anyMatch(pool ->
                                reachable.contains(pool.pool())
                                        && pool.state().kind() == PoolCondition.Kind.SERVING)
                ? Finding.yes("Writable", headline)
                : Finding.no("NoPool", "No PgBouncer is serving clients.");
    }

    private Finding healthy(ClusterStatus cluster) {
        List<String> problems = new ArrayList<>(HealthProblems.of(cluster));
        if (!seen.nodes().complete() || !seen.pools().complete()) {
            problems.add("some pods are missing or not ready");
        }
        return problems.isEmpty()
                ? Finding.yes("Healthy", "All nodes and pools are healthy, and no alert is firing.")
                : Finding.no("Degraded", String.join("\n", problems));
    }

    private Finding failoverPossible(ClusterStatus cluster) {
        Finding forecast = forecast(cluster);
        Finding placement = seen.placement();
        return placement == null || forecast.isFalse() ? forecast : placement;
    }

    private static Finding forecast(ClusterStatus cluster) {
        FailureForecast forecast = cluster.outlook();
        if (forecast == null || forecast.losses().isEmpty()) {
            return Finding.unknown("NoForecast", Headline.of(cluster).text());
        }
        FailureForecast.Loss primary = forecast.losses().getFirst();
        return primary.noSuccessor()
                ? Finding.no("Refused", primary.asSentence())
                : Finding.yes("StandbyAvailable", primary.asSentence());
    }

    private List<String> pods(Predicate<PodGroup.Member> which) {
        return Stream.of(seen.nodes(), seen.pools())
                .flatMap(group -> group.names(which).stream())
                .toList();
    }

    private Finding restartPending(ClusterStatus cluster) {
        if (!pods(PodGroup.Member::changed).isEmpty()
                || !Rollout.pendingParameters(cluster).isEmpty()) {
            return Finding.yes("ResourceChanged", "The operator restarts the pods one at a time.");
        }
        List<String> older = pods(PodGroup.Member::olderTemplate);
        return older.isEmpty()
                ? Finding.no("UpToDate", "All pods match the resource and the operator's version.")
                : Finding.yes(
                        "OperatorUpgraded",
                        "These pods were created by another version of the chart: %s. To restart them, change the annotation %s."
                                .formatted(String.join(", ", older), BatonCluster.RESTART));
    }
}
