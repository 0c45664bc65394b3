package io.pgbaton.lab.chaos;

import io.pgbaton.lab.chaos.fault.FaultKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * Chooses a round's second fault by cycling through the kinds compatible with the first, so that a
 * long plan covers every possible pair. Each instance serves one plan.
 */
final class FaultPairs {
    private final List<FaultKind> kinds;
    private final Random random;
    private final Map<FaultKind, List<FaultKind>> left = new EnumMap<>(FaultKind.class);

    /**
     * Creates the chooser.
     *
     * @param kinds the fault kinds to choose from
     * @param random determines the order
     */
    FaultPairs(List<FaultKind> kinds, Random random) {
        this.kinds = kinds;
        this.random = random;
    }

    /** Returns the next kind that is compatible with the first, or empty if there is none. */
    Optional<FaultKind> with(FaultKind first) {
        List<FaultKind> partners = left(first);
        if (partners.isEmpty()) {
            return Optional.empty();
        }
        FaultKind second = partners.removeLast();
        left(second).remove(first);
        return Optional.of(second);
    }

    private List<FaultKind> left(FaultKind kind) {
        List<FaultKind> partners = left.computeIfAbsent(kind, k -> new ArrayList<>());
        if (partners.isEmpty()) {
            kinds.stream().filter(kind::goesWith).forEach(partners::add);
            Collections.shuffle(partners, random);
        }
        return partners;
    }
}
