package io.pgbaton.lab.suite;

import static io.pgbaton.lab.suite.Units.names;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.lab.suite.Unit.JUnitClass;
import io.pgbaton.lab.suite.Unit.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the suites of this checkout. */
class CatalogTest {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
    private static final List<String> FILES = SourceFiles.list(CHECKOUT);
    private static final Catalog CATALOG = Catalog.discover(CHECKOUT);
    private static final Subjects SUBJECTS = Subjects.of(CHECKOUT);

    @Test
    void shouldRunEveryIntegrationTestInTheCompleteSuite() {
        // Given
        List<String> classes =
                FILES.stream()
                        .filter(path -> path.endsWith("IT.java"))
                        .map(path -> path.replaceAll(".*/|\\.java", ""))
                        .toList();

        // When
        List<String> all = names(CATALOG.upTo(Tier.LONG));

        // Then
        assertThat(classes).isNotEmpty().isSubsetOf(all);
        assertThat(all)
                .doesNotHaveDuplicates()
                .contains("SwitchoverIT+long", "OperatorTest$Upgrade", "ChartUpgradeTest")
                .contains("rolling-upgrade", "hosts-sites-upkeep", "RestartIT@15")
                .contains("model", "mutation", "KubernetesPodsTest");
    }

    @Test
    void shouldPutAClassWithoutTagsIntoTheStandardSuite() {
        assertThat(names(CATALOG.upTo(Tier.STANDARD))).contains("TlsIT", "FailoverIT");
        assertThat(names(CATALOG.upTo(Tier.CORE))).contains("FailoverIT").doesNotContain("TlsIT");
    }

    @Test
    void shouldRunNoLongTestInTheStandardSuite() {
        assertThat(CATALOG.upTo(Tier.STANDARD))
                .noneMatch(unit ->
                        unit.action() instanceof JUnitClass test && test.tier() == Tier.LONG)
                .noneMatch(unit -> unit.environment().onKubernetes());
    }

    @Test
    void shouldSelectTestsByName() {
        assertThat(CATALOG.named(List.of("OperatorTest"))).hasSizeGreaterThan(5);
        assertThat(names(CATALOG.named(List.of("RejoinIT"))))
                .containsExactly("RejoinIT", "RejoinIT+standard", "RejoinIT+long");
        assertThatThrownBy(() -> CATALOG.named(List.of("FailoverIT", "FailoverTI")))
                .hasMessageContaining("no test named 'FailoverTI'");
    }

    @Test
    void shouldSelectTestsBySubject() {
        assertThat(names(CATALOG.ofSubjects(List.of("packaging", "rolling-upgrade"))))
                .containsExactlyInAnyOrder(
                        "release", "hosts-site", "rolling-upgrade", "ChartUpgradeTest");
    }

    @Test
    void shouldListExactlyTheSubjectsOfTheLongTests() {
        assertThat(CATALOG.matching(unit -> unit.tier() == Tier.LONG))
                .map(unit -> unit.subject().orElseThrow())
                .as("the subjects of the tests, compared with " + Subjects.FILE)
                .hasSameElementsAs(SUBJECTS.descriptions().keySet());
    }

    @Test
    void shouldHaveNoSubjectWhoseRecordedDurationsExceed45Minutes() {
        // Given
        Durations durations = Durations.of(CHECKOUT);

        // Then
        assertThat(SUBJECTS.descriptions().keySet())
                .allSatisfy(subject ->
                        assertThat(durations.length(CATALOG.ofSubjects(List.of(subject))))
                                .as(subject)
                                .isLessThanOrEqualTo(Duration.ofMinutes(45)));
    }
}
