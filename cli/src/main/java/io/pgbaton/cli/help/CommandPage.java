package io.pgbaton.cli.help;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ScopeType;

/**
 * The documentation of one command, as read from its annotations. The help, the man pages and the
 * command reference are three formats of this content.
 */
public record CommandPage(CommandSpec spec) {

    /**
     * The shared options that every help lists. All other inherited ones are connection options.
     */
    private static final Set<String> GENERAL =
            Set.of("--cluster", "--json", "--verbose", "--help", "--version");

    /** Returns this page, followed by the pages of its subcommands at all levels. */
    public Stream<CommandPage> withDescendants() {
        return Stream.concat(
                Stream.of(this), subcommands().stream().flatMap(CommandPage::withDescendants));
    }

    public List<CommandPage> subcommands() {
        return spec.subcommands().values().stream()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .map(command -> new CommandPage(command.getCommandSpec()))
                .toList();
    }

    /** Returns the full name, for example {@code pgbaton site take}. */
    public String name() {
        return spec.qualifiedName();
    }

    /** Returns the full name as one word, for example {@code pgbaton-site-take}. */
    public String hyphenatedName() {
        return spec.qualifiedName("-");
    }

    public boolean isTopLevel() {
        return spec.parent() == null;
    }

    /** Returns whether this is the one page that lists the connection options. */
    public boolean listsConnectionOptions() {
        return spec.userObject() instanceof OptionsCommand;
    }

    public String summary() {
        return String.join(" ", spec.usageMessage().header());
    }

    /** Returns the usage line, which names only the required options. */
    public String synopsis() {
        List<String> words = new ArrayList<>(List.of(name()));
        options().stream()
                .filter(OptionSpec::required)
                .forEach(option -> words.add(option.longestName() + value(option)));
        words.add("[OPTIONS]");
        arguments().forEach(argument -> words.add(label(argument)));
        if (!spec.subcommands().isEmpty()) {
            words.add(spec.usageMessage().synopsisSubcommandLabel());
        }
        return String.join(" ", words);
    }

    public List<String> paragraphs() {
        return Arrays.stream(spec.usageMessage().description())
                .filter(line -> !line.isEmpty())
                .toList();
    }

    public List<PositionalParamSpec> arguments() {
        return spec.positionalParameters();
    }

    /**
     * Returns the command's own options in the order of their declaration, or the connection
     * options for {@code pgbaton options}.
     */
    public List<OptionSpec> options() {
        return spec.options().stream()
                .filter(option -> !isGeneral(option))
                .filter(option -> isShared(option) == listsConnectionOptions())
                .toList();
    }

    public List<OptionSpec> generalOptions() {
        return spec.options().stream().filter(CommandPage::isGeneral).toList();
    }

    /**
     * Returns the examples as lines of a shell script. They are declared in the command's {@code
     * footer}, each as a comment followed by a command line.
     */
    public List<String> examples() {
        List<String> lines = new ArrayList<>();
        for (String line : spec.usageMessage().footer()) {
            if (line.startsWith("#") && !lines.isEmpty()) {
                lines.add("");
            }
            lines.add(line);
        }
        return lines;
    }

    /** Returns an option or argument as the help shows it, for example {@code -f, --file=FILE}. */
    public String label(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? names(option) + value(option)
                : value(argument);
    }

    public String description(ArgSpec argument) {
        return String.join(" ", argument.description());
    }

    private static String names(OptionSpec option) {
        return Arrays.stream(option.names())
                .sorted(Comparator.comparingInt(String::length))
                .collect(Collectors.joining(", "));
    }

    private String value(ArgSpec argument) {
        return new Help(spec, Help.defaultColorScheme(Help.Ansi.OFF))
                .parameterLabelRenderer()
                .renderParameterLabel(argument, Help.Ansi.OFF, List.of())
                .toString();
    }

    private static boolean isGeneral(OptionSpec option) {
        return GENERAL.contains(option.longestName());
    }

    private static boolean isShared(OptionSpec option) {
        return option.scopeType() == ScopeType.INHERIT;
    }
}
