package io.pgbaton.lab;

import io.pgbaton.lab.command.BenchCommand;
import io.pgbaton.lab.command.ChaosCommand;
import io.pgbaton.lab.command.DemoCommand;
import io.pgbaton.lab.command.LabCommand;
import io.pgbaton.lab.host.LabFailure;
import java.io.UncheckedIOException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The entry point of the lab's commands, which the script {@code ./pgbaton} runs. */
@Command(
        name = "pgbaton",
        mixinStandardHelpOptions = true,
        description = "Run a test cluster of real servers on this machine.",
        subcommands = {DemoCommand.class, LabCommand.class, BenchCommand.class, ChaosCommand.class})
public final class Main {

    private Main() {}

    /**
     * Runs a command. The exit status is 0 for success, 1 for a reported failure, and 2 for a usage
     * error.
     */
    public static void main(String[] arguments) {
        System.exit(
                new CommandLine(new Main())
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .setExecutionExceptionHandler(Main::reportFailure)
                        .execute(arguments));
    }

    private static int reportFailure(
            Exception failure, CommandLine commandLine, CommandLine.ParseResult parsed)
            throws Exception {
        LabFailure reported =
                switch (failure) {
                    case LabFailure known -> known;
                    case UncheckedIOException disk ->
                            new LabFailure("I/O error: " + disk.getMessage(), "Is the disk full?");
                    default -> throw failure;
                };
        System.err.println("pgbaton: " + reported.what());
        reported.advice().lines().forEach(line -> System.err.println("         " + line));
        return 1;
    }
}
