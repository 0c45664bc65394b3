package io.pgbaton.operations.status;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.operations.status.PoolCondition.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the status table of pools from their last applied routing and the health-monitors'
 * observations.
 */
final class PoolLines {

    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    private PoolLines() {}

    static List<ClusterStatus.PoolLine> of(
            Collection<PoolObserved> seen,
            Map<String, AppliedPool> applied,
            @Nullable ClusterSpec spec,
            Instant now) {
        TreeSet<String> names = new TreeSet<>(applied.keySet());
        seen.forEach(o -> names.add(o.pool()));
        if (spec != null) {
            names.clear();
            spec.pools().forEach(p -> names.add(p.name()));
        }
        List<ClusterStatus.PoolLine> lines = new ArrayList<>();
        for (String name : names) {
            AppliedPool brought = applied.get(name);
            List<PoolObserved> fresh =
                    seen.stream()
                            .filter(o -> o.pool().equals(name))
                            .filter(o -> Duration.between(o.at(), now).compareTo(MAX_AGE) < 0)
                            .collect(
                                    Collectors.toMap(
                                            PoolObserved::vantage,
                                            Function.identity(),
                                            BinaryOperator.maxBy(
                                                    Comparator.comparing(PoolObserved::at))))
                            .values()
                            .stream()
                            .toList();
            lines.add(
                    new ClusterStatus.PoolLine(
                            name,
                            type(name, spec),
                            brought == null ? null : brought.target(),
                            brought == null ? null : brought.epoch().number(),
                            state(fresh, brought)));
        }
        return lines;
    }

    private static String type(String name, @Nullable ClusterSpec spec) {
        return spec == null
                ? "-"
                : spec.pools().stream()
                        .filter(p -> p.name().equals(name))
                        .findFirst()
                        .map(p -> p.type().name().toLowerCase(Locale.ROOT))
                        .orElse("-");
    }

    private static PoolCondition state(List<PoolObserved> fresh, @Nullable AppliedPool applied) {
        if (fresh.isEmpty()) {
            return new PoolCondition(Kind.UNKNOWN, "");
        }
        List<PoolObserved> reached = fresh.stream().filter(PoolObserved::reachable).toList();
        if (reached.size() * 2 <= fresh.size()) {
            int lost = fresh.size() - reached.size();
            return new PoolCondition(
                    Kind.UNREACHABLE, " (" + lost + "/" + fresh.size() + " vantages)");
        }
        PoolObserved newest =
                reached.stream().max(Comparator.comparing(PoolObserved::at)).orElseThrow();
        String remarks = newest.remarks() == null ? "" : "; " + String.join("; ", newest.remarks());
        if (newest.targets().isEmpty()) {
            return new PoolCondition(Kind.NO_SERVER, remarks);
        }
        Optional<String> diverged =
                newest.targets().values().stream()
                        .filter(t -> applied != null && !t.equals(applied.target()))
                        .findFirst();
        String leads = diverged.map(t -> ", routes to " + t + " instead").orElse("");
        if (!newest.paused().isEmpty()) {
            return new PoolCondition(
                    Kind.PAUSED, ": " + String.join(", ", newest.paused()) + leads + remarks);
        }
        return fresh.stream()
                .map(PoolObserved::logins)
                .filter(Objects::nonNull)
                .filter(logins -> logins.outcome() != ProbeOutcome.ANSWERED)
                .findFirst()
                .map(logins ->
                        new PoolCondition(
                                logins.ownOnly() ? Kind.REJECTS_MONITOR : Kind.NO_LOGINS,
                                ": " + logins.detail() + leads + remarks))
                .orElseGet(() -> new PoolCondition(Kind.SERVING, leads + remarks));
    }
}
