package io.pgbaton.coordinator.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Explores every state of the {@link MigrationModel}. */
@Tag("slow")
class MigrationModelTest {

    @Test
    void I17_shouldBeSafeAndRecoverableInEveryState() {
        assertThat(explore(MigrationModel.Omitted.NOTHING)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "LEADER_KEY, both managers can promote",
        "ADOPTING_PATRONIS_RULE, Patroni would lose a commit",
        "NARROWING, Patroni would lose a commit",
        "WAITING_FOR_PATRONIS_SETTING, Patroni would lose a commit"
    })
    void I17_shouldNeedEachPrecaution(MigrationModel.Omitted omitted, String violation) {
        assertThat(explore(omitted).orElseThrow()).startsWith(violation);
    }

    /** Returns the first violation, with its state. */
    private static Optional<String> explore(MigrationModel.Omitted omitted) {
        Set<String> seen = new HashSet<>();
        Deque<MigrationModel> open = new ArrayDeque<>(List.of(new MigrationModel(omitted)));
        while (!open.isEmpty()) {
            MigrationModel state = open.removeFirst();
            Optional<String> violation =
                    state.violation()
                            .or(() ->
                                    Optional.of("dead end")
                                            .filter(_ ->
                                                    omitted == MigrationModel.Omitted.NOTHING
                                                            && !state.recovers()));
            if (violation.isPresent()) {
                return violation.map(what -> what + ": " + state);
            }
            state.successors().stream()
                    .filter(next -> seen.add(next.toString()))
                    .forEach(open::add);
        }
        System.out.println("migration model: " + seen.size() + " states");
        return Optional.empty();
    }
}
