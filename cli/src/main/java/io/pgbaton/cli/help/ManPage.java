package io.pgbaton.cli.help;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.ArgSpec;

/**
 * Formats a command's documentation as a man page; see groff_man(7). picocli's own generator writes
 * AsciiDoc, which would make the package build depend on Asciidoctor.
 */
public final class ManPage {

    private final CommandPage page;
    private final List<String> lines = new ArrayList<>();

    private ManPage(CommandPage page) {
        this.page = page;
    }

    /** Returns the page's roff source, with the given version and date in its footer. */
    public static String of(CommandPage page, String version, LocalDate date) {
        return new ManPage(page).format(version, date);
    }

    private String format(String version, LocalDate date) {
        lines.add(
                ".TH %s 1 %s \"pgbaton %s\" \"pgbaton Manual\""
                        .formatted(
                                escape(page.hyphenatedName().toUpperCase(Locale.ROOT)),
                                date,
                                escape(version)));
        // Turn off hyphenation and justification, which would break up names of options and files.
        lines.addAll(List.of(".nh", ".ad l", ".SH NAME"));
        text(page.hyphenatedName() + " - " + page.summary());
        lines.add(".SH SYNOPSIS");
        text(page.synopsis());
        if (!page.paragraphs().isEmpty()) {
            lines.add(".SH DESCRIPTION");
            for (String paragraph : page.paragraphs()) {
                lines.add(".PP");
                text(paragraph);
            }
        }
        section("ARGUMENTS", page.arguments());
        section("OPTIONS", page.options());
        section("GENERAL OPTIONS", page.generalOptions());
        if (!page.subcommands().isEmpty()) {
            lines.add(".SH COMMANDS");
            page.subcommands().forEach(sub -> item(reference(sub.hyphenatedName()), sub.summary()));
        }
        lines.addAll(List.of(".SH EXAMPLES", ".nf"));
        page.examples().forEach(this::text);
        lines.add(".fi");
        seeAlso();
        return lines.stream().collect(Collectors.joining("\n", "", "\n"));
    }

    private void section(String heading, List<? extends ArgSpec> arguments) {
        if (!arguments.isEmpty()) {
            lines.add(".SH " + heading);
            arguments.forEach(one -> item(bold(page.label(one)), page.description(one)));
        }
    }

    private void seeAlso() {
        lines.add(".SH SEE ALSO");
        if (!page.isTopLevel()) {
            item(reference("pgbaton"), "All commands.");
        }
        if (!page.listsConnectionOptions()) {
            item(
                    reference("pgbaton-options"),
                    "The options to connect to etcd, Kafka and the health-monitors.");
        }
        item(bold("/usr/share/doc/pgbaton/docs/README.md"), "The index of the manual.");
    }

    private void item(String tag, String description) {
        lines.add(".TP");
        lines.add(tag);
        text(description);
    }

    /** Adds a line of text. The prefix keeps roff from reading a leading period as a request. */
    private void text(String text) {
        lines.add("\\&" + escape(text));
    }

    private static String reference(String name) {
        return bold(name) + "(1)";
    }

    private static String bold(String text) {
        return "\\fB" + escape(text) + "\\fR";
    }

    /** Keeps roff from printing typographic characters, which cannot be pasted into a shell. */
    private static String escape(String text) {
        return text.replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("'", "\\(aq")
                .replace("~", "\\(ti");
    }
}
