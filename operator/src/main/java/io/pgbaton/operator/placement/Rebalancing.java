package io.pgbaton.operator.placement;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the pod of one group to replace so that the group is spread over hosts and zones again
 * (docs/design/decisions/0152). Kubernetes applies spread constraints only when it schedules a pod.
 * Used by one thread at a time.
 */
public final class Rebalancing {

    /** The interval at which hosts are checked again if no pod's volume or requests fitted them. */
    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);

    private static final Duration REPLACEMENT_TIMEOUT = Duration.ofMinutes(15);

    private final BiPredicate<Pod, Host> fits;
    private @Nullable Attempt attempt;

    private record Move(Pod pod, Host to) {}

    /**
     * @param pods the size of the group
     * @param spread the number of its hosts and zones
     * @param uid the UID of the chosen pod; null if none fitted
     */
    private record Attempt(
            Set<String> targets, int pods, long spread, @Nullable String uid, Instant at) {}

    /**
     * @param fits tells whether a pod's volumes and requests allow a host; it may be slow
     */
    public Rebalancing(BiPredicate<Pod, Host> fits) {
        this.fits = fits;
    }

    /**
     * Returns the pod to replace, until it is gone. If the scheduler does not use a better host for
     * its replacement, no other pod is chosen until the better hosts change.
     */
    public Optional<Pod> next(
            List<Pod> group, Predicate<Pod> movable, Placement placement, Instant now) {
        Attempt last = attempt;
        // A replaced pod is missing for a moment. A group that stays smaller has been scaled down.
        boolean incomplete =
                last != null
                        && group.size() < last.pods()
                        && now.isBefore(last.at().plus(REPLACEMENT_TIMEOUT));
        if (incomplete || !group.stream().allMatch(Placement::serves)) {
            return Optional.empty();
        }
        List<Move> moves = improvements(group, movable, placement);
        if (moves.isEmpty()) {
            attempt = null;
            return Optional.empty();
        }
        Set<String> targets =
                moves.stream().map(move -> move.to().name()).collect(Collectors.toSet());
        long spread = spread(group, placement);
        if (last != null && last.targets().equals(targets) && spread <= last.spread()) {
            Optional<Pod> chosen =
                    group.stream()
                            .filter(pod -> pod.getMetadata().getUid().equals(last.uid()))
                            .findAny();
            boolean replaced = last.uid() != null && chosen.isEmpty();
            if (replaced || now.isBefore(last.at().plus(RECHECK_INTERVAL))) {
                return chosen.filter(movable);
            }
        }
        Optional<Pod> pod =
                moves.stream()
                        .filter(move -> fits.test(move.pod(), move.to()))
                        .map(Move::pod)
                        .findFirst();
        attempt =
                new Attempt(
                        targets,
                        group.size(),
                        spread,
                        pod.map(one -> one.getMetadata().getUid()).orElse(null),
                        now);
        return pod;
    }

    private static long spread(List<Pod> group, Placement placement) {
        return group.stream().map(pod -> pod.getSpec().getNodeName()).distinct().count()
                + group.stream().map(placement::zone).distinct().count();
    }

    private static List<Move> improvements(
            List<Pod> group, Predicate<Pod> movable, Placement placement) {
        return group.stream()
                .filter(movable)
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .flatMap(
                        pod -> placement.hosts().values().stream().map(host -> new Move(pod, host)))
                .filter(move -> improves(move, group, placement) && move.to().accepts(move.pod()))
                .toList();
    }

    /** Separate hosts take precedence over separate zones, so no move undoes another. */
    private static boolean improves(Move move, List<Pod> group, Placement placement) {
        String host = move.pod().getSpec().getNodeName();
        long hostGain =
                gain(group, pod -> host.equals(pod.getSpec().getNodeName()), move.to()::runs);
        Optional<String> from = placement.zone(move.pod());
        Optional<String> to = move.to().zone();
        return hostGain > 0
                || (hostGain == 0
                        && from.isPresent()
                        && to.isPresent()
                        && gain(
                                        group,
                                        pod -> placement.zone(pod).equals(from),
                                        pod -> placement.zone(pod).equals(to))
                                > 0);
    }

    /** Returns how many fewer neighbors a pod has after a move. */
    private static long gain(List<Pod> group, Predicate<Pod> atSource, Predicate<Pod> atTarget) {
        return group.stream().filter(atSource).count()
                - 1
                - group.stream().filter(atTarget).count();
    }
}
