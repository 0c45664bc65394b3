package io.pgbaton.lab.suite;

import static io.pgbaton.lab.suite.Units.names;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.lab.suite.Unit.JUnitClass;
import io.pgbaton.lab.suite.Unit.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the suites of this checkout, and which long tests its files select. */
class CatalogTest {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
    private static final List<String> FILES = SourceFiles.list(CHECKOUT);
    private static final Catalog CATALOG = Catalog.discover(CHECKOUT);
    private static final Subjects SUBJECTS = Subjects.of(CHECKOUT);
    private static final UsedClasses USED = UsedClasses.of(CHECKOUT);

    @Test
    void shouldRunEveryIntegrationTestWithItsLongTestsInTheCompleteSuite() {
        // Given
        List<String> classes =
                FILES.stream()
                        .filter(path -> path.endsWith("IT.java"))
                        .map(path -> path.replaceAll(".*/|\\.java", ""))
                        .toList();

        // When
        List<String> all = names(CATALOG.upTo(Tier.LONG));

        // Then
        assertThat(classes)
                .isNotEmpty()
                .allMatch(name -> all.contains(name) != all.contains(name + "+long"));
        assertThat(all)
                .doesNotHaveDuplicates()
                .contains("SwitchoverIT+long", "OperatorTest$Upgrade", "ChartUpgradeTest")
                .contains("rolling-upgrade-0.1.0", "hosts-watchdog-upkeep", "RestartIT@15")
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
                .noneMatch(unit -> unit.action() instanceof JUnitClass test && test.withLongTests())
                .noneMatch(unit -> unit.environment().onKubernetes());
    }

    @Test
    void shouldSelectTestsByName() {
        assertThat(CATALOG.named(List.of("OperatorTest"))).hasSizeGreaterThan(5);
        assertThatThrownBy(() -> CATALOG.named(List.of("FailoverIT", "FailoverTI")))
                .hasMessageContaining("no test named 'FailoverTI'");
    }

    @Test
    void shouldHaveSourcesForEverySubjectAndTestsForAllSources() {
        // When
        Set<String> tagged =
                CATALOG.units().stream().flatMap(unit -> unit.subjects().stream()).collect(toSet());

        // Then
        assertThat(SUBJECTS.patterns().keySet())
                .filteredOn(subject -> !subject.equals(Subjects.NONE))
                .containsExactlyInAnyOrderElementsOf(tagged);
        assertThat(SUBJECTS.patterns().values().stream().flatMap(List::stream))
                .allMatch(pattern -> FILES.stream().anyMatch(pattern.asPredicate()));
    }

    @Test
    void shouldHaveASubjectForEveryMainSource() {
        assertThat(FILES)
                .filteredOn(path -> path.contains("/src/main/"))
                .filteredOn(path -> SUBJECTS.ofFile(path).isEmpty())
                .as("the files that lab/long-tests.txt lacks")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pom.xml",
                "events/pom.xml",
                "libs/new/src/main/java/New.java",
                "lab/scripts/toolbox.sh"
            })
    void shouldSelectAllLongTestsForAPomOrAnUnmappedFile(String path) {
        assertThat(selectedBy("README.md", path))
                .isEqualTo(names(CATALOG.matching(unit -> unit.tier() == Tier.LONG)));
    }

    @ParameterizedTest
    @CsvSource({
        "PgBouncerReconciler.java, SwitchoverIT+long",
        "recovery/Recovery.java, MajorUpgradeIT+long",
        "switchover/Switchover.java, SiteFaultsIT",
        "recovery/Arming.java, model",
        "BackupScenarios.java, WalGIT+long",
        "BoundaryAgent.java, PhaseBoundaryIT+long",
        "OperatorUpgradeTest.java, OperatorTest$Upgrade",
        "chart/values.yaml, ChartUpgradeTest",
        "hosts-test.sh, hosts-patroni"
    })
    void shouldSelectTheLongTestsOfAFile(String file, String unit) {
        // Given
        String path = FILES.stream().filter(p -> p.endsWith("/" + file)).findFirst().orElseThrow();

        // Then
        assertThat(selectedBy(path)).contains(unit).doesNotContain("KafkaTopicsIT");
    }

    @Test
    void shouldSelectNothingForTheManualOrAUnitTest() {
        assertThat(
                        selectedBy(
                                "docs/operate/backups.md",
                                "k8s/README.md",
                                "lab/src/test/java/io/pgbaton/lab/LabPlanTest.java"))
                .isEmpty();
    }

    private static List<String> selectedBy(String... paths) {
        return names(new ChangedSources(List.of(paths), SUBJECTS, USED).select(CATALOG));
    }
}
