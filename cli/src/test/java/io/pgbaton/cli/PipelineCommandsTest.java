package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/**
 * Tests that the scripts and commands that the CI pipelines call exist, and that the jobs run in
 * the documented order.
 */
class PipelineCommandsTest {

    private static final Path ROOT = Path.of("..");
    private static final String GITHUB = "pipelines/github.yml";
    private static final String GITLAB = "pipelines/gitlab.yml";
    private static final String GITHUB_RELEASE = ".github/workflows/release.yml";
    private static final String GITLAB_RELEASE = ".gitlab-ci.yml";

    private static final Pattern SCRIPT = Pattern.compile("pipelines/([a-z-]+)(?: ([a-z]+))?");
    private static final Pattern ENTRY = Pattern.compile("\\./pgbaton ([a-z]+)(.*)");
    private static final Pattern COMMAND =
            Pattern.compile("(?m)^ *(?:on_cluster )?pgbaton ([a-z]+)(.*)");
    private static final Pattern OPTION = Pattern.compile("--[a-z-]+");
    private static final PrintWriter NOWHERE = new PrintWriter(Writer.nullWriter());

    @ParameterizedTest
    @ValueSource(strings = {GITHUB, GITLAB})
    void shouldCallOnlyExistingScriptsAndEnvironments(String pipeline) throws IOException {
        // When
        List<MatchResult> calls = SCRIPT.matcher(text(pipeline)).results().toList();

        // Then
        assertThat(calls).isNotEmpty();
        for (MatchResult call : calls) {
            assertThat(ROOT.resolve("pipelines/" + call.group(1))).isExecutable();
            if (call.group(2) != null) {
                assertThat(ROOT.resolve("pipelines/" + call.group(2) + ".env")).exists();
            }
        }
    }

    @Test
    void shouldCallOnlyExistingCommandsAndOptions() throws IOException {
        // Given
        List<MatchResult> calls = new ArrayList<>();
        try (Stream<Path> files = Files.list(ROOT.resolve("pipelines"))) {
            for (Path file : files.toList()) {
                String script = Files.readString(file).replace("\\\n", " ");
                calls.addAll(COMMAND.matcher(script).results().toList());
            }
        }

        // Then
        assertThat(calls).extracting(c -> c.group(1)).contains("apply", "status", "switchover");
        for (MatchResult call : calls) {
            String name = call.group(1);
            assertThat(
                            Main.commandLine(new CommandConsole(), NOWHERE, NOWHERE, name)
                                    .getSubcommands())
                    .hasEntrySatisfying(
                            name,
                            command ->
                                    assertThat(command.getCommandSpec().optionsMap().keySet())
                                            .containsAll(options(call)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {GITHUB_RELEASE, GITLAB_RELEASE})
    void shouldCallWhatTheEntryScriptOffers(String pipeline) throws IOException {
        // Given
        List<String> usage = text("pgbaton").lines().toList();

        // When
        List<MatchResult> calls = ENTRY.matcher(text(pipeline)).results().toList();

        // Then
        assertThat(calls).extracting(call -> call.group(1)).containsExactly("dist", "test", "demo");
        for (MatchResult call : calls) {
            assertThat(usage)
                    .filteredOn(line -> line.startsWith("  " + call.group(1) + " "))
                    .anySatisfy(line -> assertThat(options(call)).allMatch(line::contains));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {GITHUB, GITLAB})
    void shouldGoToProductionOnlyAfterAMeasuredSwitchoverInStaging(String pipeline)
            throws IOException {
        // When
        Map<?, ?> check = job(pipeline, "check");
        Map<?, ?> staging = job(pipeline, "staging");
        Map<?, ?> production = job(pipeline, "production");

        // Then
        assertThat(scripts(check))
                .containsExactly("get-command", "check staging", "check production");
        assertThat(check.toString()).doesNotContain("secrets.", "environment", "self-hosted");
        assertThat(staging.get("needs")).isIn("check", List.of("check"));
        assertThat(scripts(staging))
                .containsExactly(
                        "get-command",
                        "apply staging",
                        "wait staging",
                        "measure staging",
                        "wait staging");
        assertThat(production.get("needs")).isIn("staging", List.of("staging"));
        assertThat(production.get("environment")).isEqualTo("production");
        assertThat(scripts(production)).endsWith("apply production", "wait production");
    }

    @Test
    void shouldAskForAnApprovalOnBothHosts() throws IOException {
        // Then
        assertThat(scripts(job(GITHUB, "production"))).startsWith("approved production");
        assertThat((List<?>) job(GITLAB, "production").get("rules"))
                .isNotEmpty()
                .allMatch(rule -> "manual".equals(((Map<?, ?>) rule).get("when")));
    }

    /** Only GitHub Enterprise has required reviewers for private repositories. */
    @Test
    void shouldTreatAManualRunOfMainAsApprovalOnGitHub() throws IOException {
        // When
        Map<?, ?> production = job(GITHUB, "production");

        // Then
        assertThat(text(GITHUB)).contains("\n  workflow_dispatch:\n");
        assertThat(job(GITHUB, "staging").get("if"))
                .asString()
                .endsWith("&& github.ref == 'refs/heads/main'");
        assertThat(production.get("if"))
                .asString()
                .startsWith("github.event_name == 'workflow_dispatch' ||");
        assertThat((List<?>) production.get("steps"))
                .filteredOn(step -> step.toString().contains("pipelines/approved"))
                .singleElement()
                .extracting(step -> ((Map<?, ?>) step).get("if"))
                .isEqualTo("github.event_name != 'workflow_dispatch'");
    }

    @ParameterizedTest
    @ValueSource(strings = {GITHUB, GITHUB_RELEASE})
    void shouldNotLetGitHubInterpolateTextIntoAShell(String pipeline) throws IOException {
        // When
        List<String> commands =
                jobs(pipeline).values().stream()
                        .map(job -> (List<?>) ((Map<?, ?>) job).get("steps"))
                        .flatMap(steps -> Objects.requireNonNull(steps).stream())
                        .map(step -> String.valueOf(((Map<?, ?>) step).get("run")))
                        .toList();

        // Then
        assertThat(commands).isNotEmpty().noneMatch(command -> command.contains("${{"));
    }

    private static List<String> options(MatchResult call) {
        return OPTION.matcher(call.group(2)).results().map(MatchResult::group).toList();
    }

    private static List<String> scripts(Map<?, ?> job) {
        return SCRIPT.matcher(job.toString())
                .results()
                .map(call -> call.group().substring("pipelines/".length()))
                .toList();
    }

    private static Map<?, ?> job(String pipeline, String name) throws IOException {
        return (Map<?, ?>) Objects.requireNonNull(jobs(pipeline).get(name), name);
    }

    /**
     * Returns a pipeline's jobs, which GitLab defines at the top level and GitHub under {@code
     * jobs}.
     */
    private static Map<?, ?> jobs(String pipeline) throws IOException {
        Map<?, ?> file = new Yaml().load(text(pipeline));
        return file.get("jobs") instanceof Map<?, ?> jobs ? jobs : file;
    }

    private static String text(String file) throws IOException {
        return Files.readString(ROOT.resolve(file));
    }
}
