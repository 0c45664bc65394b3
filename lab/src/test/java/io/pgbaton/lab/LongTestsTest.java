package io.pgbaton.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Tests how lab/scripts/long-tests.sh selects and records the long tests, on a copy of the sources.
 */
class LongTestsTest {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static final String PASSED = "tests=\"2\" errors=\"0\" skipped=\"0\" failures=\"0\"";

    private static final String SKIPPED = "tests=\"2\" errors=\"0\" skipped=\"1\" failures=\"0\"";

    private static final String MODEL_REPORTS =
            "target/checks/failover-coordinator/target/surefire-reports";

    /** The test classes of each subject, found from their annotations as JUnit finds them. */
    private static final Map<String, Set<String>> CLASSES = new TreeMap<>();

    @TempDir static Path copy;

    @BeforeAll
    static void copySourcesAndRecordAllSubjects() throws Exception {
        findTaggedClasses();
        shell(
                """
                cd "$root"
                cp -r --parents {,libs/}*/src/main {lab,failover-coordinator,libs/connect}/src/test share monitoring docs k8s Dockerfile lab/long-tests.txt "$here"
                """);
        writePassingReports();
        shell("choose_long_tests all; note_passed all");
    }

    @ParameterizedTest
    @CsvSource({
        "events/src/main/java/io/pgbaton/events/EventCodec.java, kafka",
        "libs/backup/src/main/java/io/pgbaton/backup/tool/PgBackRest.java, backup upgrade sites versions",
        "libs/cluster/src/main/java/io/pgbaton/cluster/domain/Epoch.java, recovery sites",
        "libs/connect/src/main/java/io/pgbaton/connect/node/ControlSession.java, recovery upgrade sites dns versions",
        "libs/http/src/main/java/io/pgbaton/http/TokenCheck.java, dns",
        "libs/check/src/main/java/io/pgbaton/check/ClusterCheck.java, check",
        "share/grants.sql, recovery versions",
        "k8s/images/pgbaton-pgpool, kubernetes",
        "operator/src/main/resources/application.properties, kubernetes",
        "monitoring/pgbaton.rules.yml, monitoring",
        "lab/src/test/java/io/pgbaton/lab/store/KafkaTopicsIT.java, kafka"
    })
    void shouldSelectTheSubjectsThatDependOnAChangedFile(String file, String subjects)
            throws Exception {
        // When
        List<String> chosen = chosenAfterChanging(file);

        // Then
        assertThat(chosen).containsExactlyInAnyOrder(subjects.split(" "));
    }

    @Test
    void shouldSelectNothingForDocumentationOrUnitTests() throws Exception {
        // When
        List<String> chosen =
                chosenAfterChanging(
                        "docs/operate/backups.md",
                        "docs/operate/sites.md",
                        "share/README.md",
                        "share/cluster.schema.json",
                        "libs/connect/src/test/java/io/pgbaton/connect/node/ControlSessionTest.java",
                        "lab/src/test/java/io/pgbaton/lab/LongTestsTest.java");

        // Then
        assertThat(chosen).isEmpty();
    }

    @Test
    void shouldHaveASubjectForEverySourceFileOfALibrary() throws Exception {
        // Given
        List<String> files =
                shell(
                        "find events/src/main libs/*/src/main share/*.sql share/pgbaton-archive -type f");

        // When
        Set<String> covered =
                Set.copyOf(shell("for s in %s; do long_sources_of $s; done".formatted(subjects())));

        // Then
        assertThat(files).isNotEmpty().filteredOn(file -> !covered.contains(file)).isEmpty();
    }

    @Test
    void shouldHaveNoPatternThatMatchesNothing() throws Exception {
        // When
        List<String> unused =
                shell(
                        """
                        files=$(long_candidates kubernetes)
                        for s in %s; do long_patterns $s; done | while read -r pattern; do
                            grep -qE "$pattern" <<<"$files" || echo "$pattern"
                        done
                        """
                                .formatted(subjects()));

        // Then
        assertThat(unused).isEmpty();
    }

    @Test
    void shouldHaveASubjectForEachTagAndATagForEachSubject() throws Exception {
        // When
        List<String> subjects =
                shell("choose_long_tests all; printf '%s\\n' \"${long_chosen[@]}\"");

        // Then
        assertThat(subjects).containsExactlyInAnyOrderElementsOf(CLASSES.keySet());
    }

    @Test
    void shouldFindTheClassesThatJUnitRunsForEachTag() throws Exception {
        for (Map.Entry<String, Set<String>> subject : CLASSES.entrySet()) {
            // When
            List<String> found =
                    shell("concrete_classes $(long_tagged %s)".formatted(subject.getKey()));

            // Then
            assertThat(found).containsExactlyInAnyOrderElementsOf(subject.getValue());
        }
    }

    @Test
    void shouldRecordOnlyTheSubjectsWhoseClassesAllPassedInAFailedRun() throws Exception {
        // Given: a failure, an error, a skipped test, no tests, no report, and half a report
        writePassingReports();
        report("SiteBackupIT", PASSED.replace("failures=\"0", "failures=\"1"));
        report("BackupIT", PASSED.replace("errors=\"0", "errors=\"1"));
        report("MajorUpgradeIT", SKIPPED);
        report("RepairIT", PASSED.replace("tests=\"2", "tests=\"0"));
        Files.delete(report("DnsPgpoolIT", PASSED));
        Files.writeString(report("PatroniCheckIT", PASSED), "<testsuite " + PASSED + ">\n");

        // When
        List<String> recorded = recorded("some", subjects());

        // Then
        assertThat(recorded)
                .containsExactlyInAnyOrder(
                        "access",
                        "kafka",
                        "kubernetes",
                        "migration",
                        "monitoring",
                        "pgpool",
                        "recovery",
                        "versions");
    }

    @Test
    void shouldNotRecordASubjectThatWasNotSelected() throws Exception {
        // Given: reports, which a class with both short and long tests has in every run
        writePassingReports();

        // When
        List<String> recorded = recorded("all", "kafka");

        // Then
        assertThat(recorded).containsExactly("kafka");
    }

    @Test
    void shouldNotRecordRecoveryUnlessTheModelWasExplored() throws Exception {
        // Given
        writePassingReports();
        Files.delete(report(MODEL_REPORTS, "ExplorationTest", PASSED));

        // When
        List<String> recorded = recorded("some", "recovery kafka");

        // Then
        assertThat(recorded).containsExactly("kafka");
    }

    @Test
    void shouldRecordBackupsWithoutWalGOnlyIfTheWholeRunPassed() throws Exception {
        // Given
        writePassingReports();
        report("WalGIT", SKIPPED);

        // When, Then
        assertThat(recorded("all", "backup")).containsExactly("backup");
        assertThat(recorded("some", "backup")).isEmpty();
    }

    private static List<String> chosenAfterChanging(String... files) throws Exception {
        Map<Path, byte[]> originals = new TreeMap<>();
        try {
            for (String name : files) {
                Path file = copy.resolve(name);
                originals.put(file, Files.readAllBytes(file));
                Files.writeString(file, "changed\n", StandardOpenOption.APPEND);
            }
            return shell("choose_long_tests; for s in \"${long_chosen[@]}\"; do echo $s; done");
        } finally {
            for (Map.Entry<Path, byte[]> original : originals.entrySet()) {
                Files.write(original.getKey(), original.getValue());
            }
        }
    }

    /** Ends a run of the given subjects, and returns those whose new hash was recorded. */
    private static List<String> recorded(String passed, String chosen) throws Exception {
        return shell(
                """
                cp "$long_tests" recorded.txt
                long_tests=$here/recorded.txt
                for s in %s; do long_sources[$s]=new; done
                long_chosen=(%s)
                note_passed %s
                sed -n 's/ new$//p' "$long_tests"
                """
                        .formatted(subjects(), chosen, passed));
    }

    private static String subjects() {
        return String.join(" ", CLASSES.keySet());
    }

    private static void findTaggedClasses() {
        for (Class<?> type :
                ReflectionSupport.findAllClassesInClasspathRoot(
                        Path.of("target/test-classes").toUri(),
                        found -> !Modifier.isAbstract(found.getModifiers()),
                        name -> true)) {
            List<AnnotatedElement> elements =
                    new ArrayList<>(
                            ReflectionSupport.findMethods(
                                    type, method -> true, HierarchyTraversalMode.TOP_DOWN));
            elements.add(type);
            elements.stream()
                    .flatMap(
                            element ->
                                    AnnotationSupport.findRepeatableAnnotations(element, Tag.class)
                                            .stream())
                    .map(Tag::value)
                    .filter(tag -> tag.startsWith("long-"))
                    .map(tag -> tag.substring("long-".length()))
                    .forEach(
                            subject ->
                                    CLASSES.computeIfAbsent(subject, any -> new TreeSet<>())
                                            .add(type.getSimpleName()));
        }
    }

    private static void writePassingReports() throws IOException {
        for (Set<String> classes : CLASSES.values()) {
            for (String name : classes) {
                report(name, PASSED);
            }
        }
        report("lab/target/surefire-reports", "OperatorFailoverIT", PASSED);
        try (Stream<Path> model =
                Files.list(
                        copy.resolve(
                                "failover-coordinator/src/test/java/io/pgbaton/coordinator/model"))) {
            for (Path file : model.toList()) {
                report(MODEL_REPORTS, file.getFileName().toString().replace(".java", ""), PASSED);
            }
        }
    }

    private static Path report(String testClass, String counts) throws IOException {
        return report("lab/target/failsafe-reports", testClass, counts);
    }

    private static Path report(String directory, String testClass, String counts)
            throws IOException {
        return Files.writeString(
                Files.createDirectories(copy.resolve(directory))
                        .resolve("TEST-io.pgbaton." + testClass + ".xml"),
                "<testsuite name=\"%s\" %s>\n</testsuite>".formatted(testClass, counts));
    }

    /** Runs commands in the copy, with the functions and shell options of test.sh. */
    private static List<String> shell(String commands) throws IOException, InterruptedException {
        String script =
                """
                set -uo pipefail
                root=$1 here=$2
                . "$root/lab/scripts/common.sh"
                . "$root/lab/scripts/long-tests.sh"
                """
                        + commands;
        Path errors = copy.resolve("errors.txt");
        Process process =
                new ProcessBuilder("bash", "-c", script, "bash", ROOT.toString(), copy.toString())
                        .directory(copy.toFile())
                        .redirectError(errors.toFile())
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int status = process.waitFor();
        assertThat(status).as(Files.readString(errors)).isZero();
        return output.lines().toList();
    }
}
