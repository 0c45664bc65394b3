package io.pgbaton.coordinator.domain;

import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Creates {@link Judgement}s for tests of the code that acts on them. */
public final class Judgements {

    private Judgements() {}

    /**
     * Returns a judgement with only a verdict and a reason: it has no evidence, and requests no
     * redial.
     */
    public static Judgement of(Verdict verdict, String reason) {
        return new Judgement(verdict, Map.of(), reason, List.of(), false, false, Set.of());
    }
}
