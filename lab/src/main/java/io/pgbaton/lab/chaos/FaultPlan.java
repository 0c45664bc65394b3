package io.pgbaton.lab.chaos;

import io.pgbaton.lab.chaos.fault.FaultKind;
import io.pgbaton.lab.chaos.fault.PlannedFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;

/**
 * The faults to inject in a chaos run, one or two at a time. The same seed always produces the same
 * faults, in the same order and with the same timing.
 *
 * @param seed the seed from which the plan was generated
 * @param rounds the faults of each round; the cluster is healthy between rounds
 */
public record FaultPlan(long seed, List<List<PlannedFault>> rounds) {
    /**
     * The percentage of rounds in which a second fault is attempted. Not every attempt selects one.
     */
    private static final int PAIRS = 25;

    public FaultPlan {
        rounds = rounds.stream().map(List::copyOf).toList();
    }

    /**
     * Generates a plan in which every kind occurs once before any is repeated.
     *
     * @param count the number of faults, at least 1
     * @param kinds the fault kinds to use; not empty
     */
    public static FaultPlan of(long seed, int count, List<FaultKind> kinds) {
        // Random's algorithm is specified, so a seed gives the same plan on every Java version.
        Random random = new Random(seed);
        return of(seed, count, kinds, random, first -> byChance(first, kinds, random));
    }

    /**
     * Generates a plan in which a given share of the rounds has two faults, cycling through all
     * compatible pairs.
     *
     * @param pairs the percentage of rounds with two faults, 0 to 100
     */
    public static FaultPlan crossed(long seed, int count, List<FaultKind> kinds, int pairs) {
        if (pairs < 0 || pairs > 100) {
            throw new IllegalArgumentException("pairs must be a percentage from 0 to 100");
        }
        Random random = new Random(seed);
        FaultPairs crossing = new FaultPairs(kinds, random);
        return of(
                seed,
                count,
                kinds,
                random,
                first -> random.nextInt(100) < pairs ? crossing.with(first) : Optional.empty());
    }

    private static Optional<FaultKind> byChance(
            FaultKind first, List<FaultKind> kinds, Random random) {
        return random.nextInt(100) < PAIRS
                ? kinds.stream()
                        .filter(first::goesWith)
                        .skip(random.nextInt(FaultKind.values().length))
                        .findFirst()
                : Optional.empty();
    }

    private static FaultPlan of(
            long seed,
            int count,
            List<FaultKind> kinds,
            Random random,
            Function<FaultKind, Optional<FaultKind>> second) {
        if (count < 1 || kinds.isEmpty()) {
            throw new IllegalArgumentException(
                    "a plan needs at least one fault and one kind of fault");
        }
        List<FaultKind> bag = new ArrayList<>();
        List<List<PlannedFault>> rounds = new ArrayList<>();
        for (int left = count; left > 0; ) {
            FaultKind first = draw(bag, kinds, random);
            List<PlannedFault> round = new ArrayList<>();
            round.add(planned(first, Duration.ZERO, random));
            if (left > 1) {
                second.apply(first)
                        .ifPresent(other -> round.add(planned(other, shortDelay(random), random)));
            }
            left -= round.size();
            rounds.add(round);
        }
        return new FaultPlan(seed, rounds);
    }

    /** Returns whether the plan contains a fault of the given kind. */
    public boolean has(FaultKind kind) {
        return rounds.stream().flatMap(List::stream).anyMatch(fault -> fault.kind() == kind);
    }

    /** Returns the total number of faults. */
    public int size() {
        return rounds.stream().mapToInt(List::size).sum();
    }

    private static FaultKind draw(List<FaultKind> bag, List<FaultKind> kinds, Random random) {
        if (bag.isEmpty()) {
            bag.addAll(kinds);
            Collections.shuffle(bag, random);
        }
        return bag.removeLast();
    }

    private static Duration shortDelay(Random random) {
        return Duration.ofMillis(random.nextInt(1500));
    }

    /**
     * Plans one fault. Four in five last at most the {@linkplain FaultKind#usual() usual} duration;
     * the rest last longer, to test delayed reactions. Within both ranges, short durations are more
     * likely.
     */
    private static PlannedFault planned(FaultKind kind, Duration delay, Random random) {
        boolean usual = random.nextInt(5) > 0;
        int least = usual ? kind.shortest() : kind.usual();
        int most = usual ? kind.usual() : kind.longest();
        double seconds = least * Math.pow((double) most / least, random.nextDouble());
        return new PlannedFault(
                kind,
                random.nextInt(PlannedFault.PICKS),
                delay,
                Duration.ofMillis(Math.round(seconds * 1000)));
    }
}
