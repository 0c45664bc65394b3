package io.pgbaton.cli;

import io.pgbaton.cli.help.CommandPage;
import io.pgbaton.cli.help.ManPage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import picocli.CommandLine;

/** Writes the man pages of all commands. {@code release/packages.sh} runs this program. */
public final class ManPageWriter {

    private ManPageWriter() {}

    /** Takes an existing directory, the version, and the date in the form 2026-12-26. */
    public static void main(String[] args) throws IOException {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        CommandLine top = Main.commandLine(new LiveServices(), nowhere, nowhere);
        for (CommandPage page : new CommandPage(top.getCommandSpec()).withDescendants().toList()) {
            Files.writeString(
                    Path.of(args[0], page.hyphenatedName() + ".1"),
                    ManPage.of(page, args[1], LocalDate.parse(args[2])));
        }
    }
}
