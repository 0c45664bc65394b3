package io.pgbaton.cli;

import io.pgbaton.cli.help.CommandPage;
import io.pgbaton.events.GeneratedFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgSpec;

/**
 * Generates the command reference from the commands' annotations, and tests that it is up to date.
 */
class CommandReferenceTest {

    private static final Pattern PAGE = Pattern.compile("docs/[a-z/-]+\\.md");

    private static final String INTRODUCTION =
            """
            <!-- Generated from the annotations in the module cli; do not edit. To regenerate this file, run:
            ./pgbaton mvn -pl cli -am test -Dtest=CommandReferenceTest -Dsurefire.failIfNoSpecifiedTests=false -Dregenerate=true -->

            # Command reference

            Each section is also available with `--help`, and as a man page such as `man pgbaton-site-take`. Every command accepts the
            [general options](#pgbaton) and the [connection options](#pgbaton-options), before or after its name.
            """;

    @Test
    void shouldMatchTheCommittedPage() {
        // Given
        List<String> blocks = new ArrayList<>(List.of(INTRODUCTION.strip()));

        // When
        HelpTest.pages().forEach(page -> blocks.addAll(section(page)));

        // Then
        GeneratedFiles.hold(
                Path.of("../docs/reference/commands.md"), String.join("\n\n", blocks) + "\n");
    }

    private static List<String> section(CommandPage page) {
        List<String> blocks = new ArrayList<>();
        boolean nested = page.name().split(" ", -1).length > 2;
        blocks.add((nested ? "### " : "## ") + page.name());
        blocks.add(markdown(page.summary()));
        blocks.add("```text\n" + page.synopsis() + "\n```");
        page.paragraphs().forEach(paragraph -> blocks.add(markdown(paragraph)));
        blocks.add(table("argument", rows(page, page.arguments())));
        blocks.add(table("option", rows(page, page.options())));
        if (page.isTopLevel()) {
            blocks.add(table("general option", rows(page, page.generalOptions())));
        }
        blocks.add(
                table(
                        "command",
                        page.subcommands().stream()
                                .map(sub -> row(link(sub), sub.summary()))
                                .toList()));
        blocks.add("```sh\n" + String.join("\n", page.examples()) + "\n```");
        blocks.removeIf(String::isEmpty);
        return blocks;
    }

    private static List<String> rows(CommandPage page, List<? extends ArgSpec> arguments) {
        return arguments.stream()
                .map(one -> row("`" + page.label(one) + "`", page.description(one)))
                .toList();
    }

    private static String link(CommandPage page) {
        return "[%s](#%s)".formatted(page.spec().name(), page.hyphenatedName());
    }

    private static String row(String name, String description) {
        return "| %s | %s |".formatted(name, markdown(description).replace("|", "\\|"));
    }

    private static String table(String subject, List<String> rows) {
        return rows.isEmpty()
                ? ""
                : "| " + subject + " | description |\n| --- | --- |\n" + String.join("\n", rows);
    }

    /** Formats options as code, links to the manual's pages, and escapes Markdown's markers. */
    private static String markdown(String text) {
        String escaped =
                text.replaceAll("[*~<]", "\\\\$0")
                        .replaceAll("(?<![\\w-])--?[a-zA-Z][a-z-]*", "`$0`");
        return PAGE.matcher(escaped).replaceAll(page -> linkToPage(page.group()));
    }

    private static String linkToPage(String name) {
        Path page = Path.of(name);
        return "[%s](%s)".formatted(page.getFileName(), Path.of("docs/reference").relativize(page));
    }
}
