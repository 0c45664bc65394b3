package io.pgbaton.cli.help;

import static java.util.stream.Collectors.joining;

import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpFactory;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Lays out the output of {@code --help}. The connection options are left out here instead of being
 * marked as hidden, because picocli neither completes nor suggests a hidden option.
 */
public final class HelpLayout implements IHelpFactory {

    private static final int OPTION_COLUMN = 29;
    private static final int COMMAND_COLUMN = 17;

    @Override
    public Help create(CommandSpec spec, Help.ColorScheme colors) {
        return new Sections(spec, colors);
    }

    private static final class Sections extends Help {

        private final CommandPage page;

        Sections(CommandSpec spec, ColorScheme colors) {
            super(spec, colors);
            page = new CommandPage(spec);
        }

        @Override
        public String synopsisHeading(Object... params) {
            return "\nUsage: ";
        }

        @Override
        public String synopsis(int headingLength) {
            return page.synopsis() + "\n";
        }

        @Override
        public String description(Object... params) {
            return page.paragraphs().stream().map(text -> "\n" + wrap("", text)).collect(joining());
        }

        @Override
        public String parameterList() {
            return section("Arguments", page.arguments());
        }

        @Override
        public String optionList() {
            return section("Options", page.options())
                    + section("General options", page.generalOptions());
        }

        @Override
        public String commandListHeading(Object... params) {
            return page.subcommands().isEmpty() ? "" : "\nCommands:\n";
        }

        @Override
        public String commandList() {
            return page.subcommands().stream()
                    .map(sub -> row(sub.spec().name(), COMMAND_COLUMN, sub.summary()))
                    .collect(joining());
        }

        @Override
        public String footer(Object... params) {
            StringBuilder text = new StringBuilder("\nExamples:\n");
            page.examples().forEach(line -> text.append(line.isEmpty() ? "\n" : line.indent(2)));
            if (!page.listsConnectionOptions()) {
                text.append(
                        "\nRun \"pgbaton options\" for the options to connect to etcd, Kafka and the services.\n");
            }
            return text.toString();
        }

        private String section(String heading, List<? extends ArgSpec> arguments) {
            StringBuilder rows = new StringBuilder();
            for (ArgSpec argument : arguments) {
                String label = page.label(argument);
                String aligned = label.startsWith("--") ? "    " + label : label;
                rows.append(row(aligned, OPTION_COLUMN, page.description(argument)));
            }
            return rows.isEmpty() ? "" : "\n" + heading + ":\n" + rows;
        }

        /** Returns the label, followed by the text from the given column onwards. */
        private String row(String label, int column, String text) {
            String start = "  " + label;
            return start.length() + 2 > column
                    ? start + "\n" + wrap(" ".repeat(column), text)
                    : wrap(start + " ".repeat(column - start.length()), text);
        }

        /**
         * Wraps the text that follows the prefix, only at spaces. picocli's own wrapping also
         * splits timestamps, URLs and file names.
         */
        private String wrap(String prefix, String text) {
            int width = commandSpec().usageMessage().width() - prefix.length();
            String lines = text.replaceAll("(.{1," + width + "}|\\S+)(?: |$)", "$1\n");
            return prefix + lines.indent(prefix.length()).stripLeading();
        }
    }
}
