package io.pgbaton.cli.help;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.AutoComplete;
import picocli.CommandLine;

/** Generates the shell completion scripts, by adapting the bash script that picocli generates. */
final class CompletionScript {

    /** Matches the values of an enum option or argument, which picocli lists in upper case. */
    private static final Pattern ENUM_VALUES = Pattern.compile("(?<=_args=\\()[^)]+");

    /** Matches picocli's changes to zsh's settings, which would also affect other commands. */
    private static final Pattern ZSH_SETTINGS =
            Pattern.compile("(?m)^  (# Make alias .*|setopt COMPLETE_ALIASES|alias compopt=.*)\n");

    private CompletionScript() {}

    static String bash(CommandLine top) {
        return ENUM_VALUES
                .matcher(AutoComplete.bash(top.getCommandName(), top))
                .replaceAll(values ->
                        Matcher.quoteReplacement(values.group().toLowerCase(Locale.ROOT)));
    }

    /**
     * Returns a script for zsh's emulation of bash completion. It can be sourced, or installed as
     * {@code _pgbaton} in a directory of {@code $fpath}.
     */
    static String zsh(CommandLine top) {
        return "#compdef pgbaton\n"
                + ZSH_SETTINGS.matcher(bash(top)).replaceAll("")
                + """

                # zsh loads this file from $fpath during the first completion, so perform that completion too.
                if [ "${funcstack[1]}" = _pgbaton ]; then _bash_complete -o default -F _complete_pgbaton; fi
                """;
    }
}
