package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.help.CommandPage;
import io.pgbaton.cluster.manual.ManualPages;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests the help and the man page of every command. */
class HelpTest {

    private static final PrintWriter NOWHERE = new PrintWriter(Writer.nullWriter());

    private final CommandConsole console = new CommandConsole();

    static Stream<CommandPage> pages() {
        return new CommandPage(parser().getCommandSpec()).withDescendants();
    }

    static Stream<Named<CommandPage>> commands() {
        return pages().map(page -> Named.of(page.name(), page));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldHaveOneOrTwoExamplesThatParse(CommandPage page) {
        // Given
        List<String> examples =
                page.examples().stream().filter(l -> !l.isEmpty() && !l.startsWith("#")).toList();
        assertThat(examples).as("examples in the footer of " + page.name()).hasSizeBetween(1, 2);

        for (String example : examples) {
            // When
            List<ManualPages.Command> commands = ManualPages.commandsIn(page.name(), example);
            assertThat(commands).as(example).hasSize(1);
            String[] words = commands.getFirst().words().toArray(String[]::new);
            List<CommandLine> parsed = parser(words).parseArgs(words).asCommandLineList();

            // Then
            assertThat(parsed.getLast().getCommandSpec().qualifiedName())
                    .startsWith(page.listsConnectionOptions() ? "pgbaton " : page.name());
        }
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldShowOwnOptionsAndExamples(CommandPage page) {
        // When
        int status =
                console.run(
                        (page.name() + " --help").substring("pgbaton ".length()).split(" ", -1));

        // Then
        assertThat(status).isZero();
        assertThat(console.out())
                .contains("Usage: " + page.name(), "--json", page.examples().getLast())
                .doesNotContainPattern("\\blab\\b|FOLDER");
        assertThat(console.out().lines()).allMatch(line -> line.length() <= 100);
        assertThat(console.out().lines().filter(line -> line.endsWith(":")))
                .doesNotHaveDuplicates();
        page.spec().options().stream()
                .filter(option -> option.scopeType() == CommandLine.ScopeType.LOCAL)
                .forEach(option -> assertThat(console.out()).contains(option.longestName()));
        if (!page.listsConnectionOptions()) {
            assertThat(console.out())
                    .contains("Run \"pgbaton options\"")
                    .doesNotContain("--etcd=", "--etcd-", "--kafka", "--monitors=", "--http-");
        }
    }

    @Test
    void shouldListEverySharedOptionInOnePlace() {
        // When
        int status = console.run("options");

        // Then
        assertThat(status).isZero();
        parser().getCommandSpec().options().stream()
                .filter(option -> !option.versionHelp())
                .forEach(option -> assertThat(console.out()).contains(option.longestName()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--etcd e:1 site status",
                "site --etcd e:1 status",
                "site status --etcd e:1"
            })
    void shouldAcceptConnectionOptionsInEveryPosition(String line) {
        // Given
        String[] words = line.split(" ", -1);
        CommandLine parser = parser(words);

        // When
        parser.parseArgs(words);

        // Then
        assertThat(parser.<Pgbaton>getCommand().etcd()).containsExactly("e:1");
    }

    @Test
    void shouldWriteAManPageForEachCommand(@TempDir Path directory) throws IOException {
        // When
        ManPageWriter.main(new String[] {directory.toString(), "1.2.3", "2026-12-26"});

        // Then
        pages().forEach(page ->
                assertThat(directory.resolve(page.hyphenatedName() + ".1")).exists());
        assertThat(directory.resolve("pgbaton-site-take.1"))
                .content()
                .startsWith(".TH PGBATON\\-SITE\\-TAKE 1 2026-12-26 \"pgbaton 1.2.3\"")
                .contains("\\fB\\-\\-reason=TEXT\\fR", "pgbaton site take \\-\\-force");
    }

    private static CommandLine parser(String... words) {
        return Main.commandLine(new CommandConsole(), NOWHERE, NOWHERE, words);
    }
}
