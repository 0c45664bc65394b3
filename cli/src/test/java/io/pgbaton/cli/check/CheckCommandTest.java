package io.pgbaton.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.check.CheckReport;
import io.pgbaton.check.ClusterCheck;
import io.pgbaton.check.Draft;
import io.pgbaton.cli.CommandConsole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the options and output of {@code pgbaton check}. CheckIT tests its findings on real
 * servers.
 */
class CheckCommandTest {

    private final CommandConsole console = new CommandConsole();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GOOD | --json | 0",
                "UNKNOWN | --json | 3",
                "UNKNOWN | --accept=warning | 3",
                "UNKNOWN | --accept=unknown | 0",
                "WARNING | --accept=unknown | 3",
                "WARNING | --accept=warning,unknown | 0",
                "CRITICAL | --accept=warning,unknown | 1",
            })
    void shouldExitWithZeroOnlyForAnAcceptedVerdict(
            CheckReport.Verdict verdict, String option, int status) {
        // Given
        console.checked = request -> seen(verdict, "a text");

        // Then
        assertThat(console.run("check", "db1", option)).isEqualTo(status);
    }

    @Test
    void shouldPromptForAPasswordIfOneIsRequired() {
        // Given
        console.typed = Optional.of("typed");
        console.checked =
                request ->
                        request.login().string().value("password").equals(console.typed)
                                ? seen(CheckReport.Verdict.GOOD, "")
                                : new ClusterCheck.Unseen(Map.of("refused", List.of("db1")), true);

        // When
        int status = console.run("check", "host=db1", "user=ann");

        // Then
        assertThat(status).isZero();
        assertThat(console.questions).containsExactly("Password of ann: ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "check | env@env/postgres",
                "check -h db1 -U ann | ann@db1/postgres",
                "check -hdb1,db2 -p5433 -Uann -dshop | ann@db1:5433,db2:5433/shop",
                "check -wh db1 | env@db1/postgres",
                "check --host=db1 --port 1 --username=ann --dbname shop --no-password | ann@db1:1/shop",
                "check -h db1 shop ann | ann@db1/shop",
                "check shop -U ann | ann@env/shop",
                "check shop ann | ann@env/shop",
                "check -d shop ann | ann@env/shop",
                "check -h db1 -U ann -d postgresql://db2/shop | ann@db2/shop",
                "check -h db1 -U ann user=bob port=2 | bob@db1:2/postgres",
                "check host=db1 ann | ann@db1/postgres",
                "check -h backup -U status -d check | status@backup/check",
                "check -h /sockets | env@/sockets/.s.PGSQL.5432/postgres",
                "check db1 | env@db1/postgres",
                "check db1, db2:1 -w | env@db1,db2:1/postgres",
                "check host= db1 | env@db1/postgres",
            })
    void shouldReadOptionsAndArgumentsAsPsqlDoes(String line, String login) {
        // Given
        console.environment.putAll(Map.of("PGHOST", "env", "PGUSER", "env"));
        console.checked =
                request ->
                        seen(
                                CheckReport.Verdict.WARNING,
                                "<%s@%s/%s>"
                                        .formatted(
                                                request.login().user(),
                                                request.login().string(),
                                                request.login().database()));

        // When
        int status = console.run(line.split(" ", -1));

        // Then
        assertThat(console.out()).as(console.err()).contains("<" + login + ">");
        assertThat(status).isEqualTo(3);
    }

    @Test
    void shouldCheckTheDefaultHostIfTheHostIsEmpty() {
        // Given
        console.checked = request -> seen(CheckReport.Verdict.WARNING, "a text");

        // Then
        assertThat(console.run("check", "-h", "")).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "check -h, 0",
        "check --help, 0",
        "check db1 -h, 0",
        "check -h -U postgres, 2",
        "check -U postgres -h, 2",
        "check -h --json, 2",
        "check --host, 2",
    })
    void shouldPrintTheHelpAndSucceedOnlyIfNoHostCanHaveBeenMeant(String line, int status) {
        assertThat(console.run(line.split(" ", -1))).isEqualTo(status);
        assertThat(console.out()).contains("Usage: pgbaton check");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h db1 check", "-hdb1 check -U postgres", "-V check db1"})
    void shouldNotSucceedWithOptionsBeforeTheCommand(String line) {
        assertThat(console.run(line.split(" ", -1))).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "status -h", "backup list -h", "site take --help"})
    void shouldLeaveTheHelpOfOtherCommandsAlone(String line) {
        assertThat(console.run(line.split(" ", -1))).isZero();
        assertThat(console.out()).contains("-h, --help");
    }

    @ParameterizedTest
    @CsvSource({"-w, 0", "-W, 1"})
    void shouldPromptAccordingToTheOption(String option, int prompts) {
        // Given
        List<Optional<String>> passwords = new ArrayList<>();
        console.typed = Optional.of("typed");
        console.checked =
                request -> {
                    passwords.add(request.login().string().value("password"));
                    return new ClusterCheck.Unseen(Map.of("refused", List.of("db1")), true);
                };

        // When
        int status = console.run("check", "-h", "db1", option);

        // Then
        assertThat(status).isOne();
        assertThat(console.questions).hasSize(prompts);
        assertThat(passwords).hasSize(1).allMatch(one -> one.isPresent() == (prompts > 0));
    }

    @Test
    void shouldNotOverwriteAnExistingFile(@TempDir Path directory) throws IOException {
        // Given
        Path file = Files.writeString(directory.resolve("cluster.yaml"), "mine");
        console.checked = request -> seen(CheckReport.Verdict.GOOD, "");

        // When
        int status = console.run("check", "db1", "--write", file.toString());

        // Then
        assertThat(status).isOne();
        assertThat(file).hasContent("mine");
    }

    @Test
    void shouldNotLetANameSendEscapeSequencesToTheTerminal() {
        // Given
        console.checked = request -> seen(CheckReport.Verdict.WARNING, "database \033[2Jshop");

        // When
        console.run("check", "db1");

        // Then
        assertThat(console.out()).contains("database ?[2Jshop");
    }

    private static ClusterCheck.Seen seen(CheckReport.Verdict verdict, String text) {
        List<CheckReport.Finding> one = List.of(new CheckReport.Finding(verdict, List.of(), text));
        return new ClusterCheck.Seen(
                new CheckReport(
                        "A summary.",
                        verdict,
                        "db1",
                        List.of(),
                        CheckReport.Answer.YES,
                        null,
                        CheckReport.Answer.NO,
                        CheckReport.Answer.NO,
                        List.of(),
                        verdict.compareTo(CheckReport.Verdict.WARNING) >= 0 ? one : List.of(),
                        verdict == CheckReport.Verdict.UNKNOWN ? one : List.of()),
                new Draft("drafted", List.of()));
    }
}
