package io.pgbaton.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.check.CheckReport.Answer;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** Tests standbys that share one application name and connect from the same address. */
class StreamsTest {

    /**
     * Tries every combination of indistinguishable standbys.
     *
     * @param kinds the state of each standby: current, lagging, paused or unreachable
     */
    @Property
    void shouldNeverCallTheWrongStandbySynchronous(
            @ForAll @Size(min = 2, max = 4) List<@IntRange(min = 0, max = 3) Integer> kinds,
            @ForAll @IntRange(min = 0, max = 3) int choice) {
        // Given
        int synchronous = 2 + choice % kinds.size();
        Scene scene = alike(kinds.size(), synchronous);
        for (int i = 0; i < kinds.size(); i++) {
            scene.db(i + 2).behind = kinds.get(i) == 1 ? 1000 : 0;
            scene.db(i + 2).paused = kinds.get(i) == 2;
            scene.db(i + 2).answers = kinds.get(i) != 3;
        }

        // When
        CheckReport report = scene.report();

        // Then
        String name = "10.0.0." + synchronous;
        assertThat(report.nodes())
                .filteredOn(CheckReport.Node::synchronous)
                .allMatch(node -> node.name().equals(name));
        if (report.loss() == Answer.NO && !report.successors().isEmpty()) {
            assertThat(report.successors()).contains(name);
            assertThat(report.summary()).containsPattern("be lost, if [^:]*" + name);
        }
    }

    @Test
    void shouldIdentifyTheSynchronousStandbyByItsPosition() {
        for (int synchronous : List.of(2, 3)) {
            // Given
            Scene scene = alike(2, synchronous);
            scene.db(5 - synchronous).behind = 1000;

            // Then
            assertThat(scene.report().summary())
                    .endsWith("lost, if 10.0.0." + synchronous + " is promoted.");
        }
    }

    @Test
    void shouldRequireTheMostAdvancedOfStandbysThatCannotBeDistinguished() {
        assertThat(alike(2, 2).report().summary())
                .endsWith("if whichever of 10.0.0.2 and 10.0.0.3 has the most WAL is promoted.");
    }

    @Test
    void shouldReportDataLossAsUnknownIfTheSynchronousStandbyMayBeUnfit() {
        // Given
        Scene scene = alike(2, 2);
        scene.db(3).paused = true;

        // Then
        assertThat(scene.report().loss()).isEqualTo(Answer.UNKNOWN);
        assertThat(scene.report().unknown())
                .anyMatch(one -> one.text().endsWith("give each its own application_name"));
    }

    /** Another standby may have confirmed commits before this one took its place. */
    @Test
    void shouldNotCountOnASynchronousStandbyThatIsBehind() {
        // Given
        Scene scene = new Scene(3).synchronous("*", 2);
        scene.db(2).behind = 1000;

        // Then
        assertThat(scene.report().loss()).isEqualTo(Answer.UNKNOWN);
    }

    private static Scene alike(int standbys, int synchronous) {
        Scene scene = new Scene(standbys + 1).synchronous("replica", synchronous);
        for (int number = 2; number <= standbys + 1; number++) {
            scene.db(number).application = "replica";
            scene.db(number).source = "10.9.9.9";
            scene.db(number).names = "";
        }
        return scene;
    }
}
