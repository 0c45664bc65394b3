package io.pgbaton.cli;

import io.pgbaton.cli.apply.ApplyCommand;
import io.pgbaton.cli.audit.AuditCommand;
import io.pgbaton.cli.backup.BackupCommand;
import io.pgbaton.cli.backup.DrillCommand;
import io.pgbaton.cli.backup.RestoreCommand;
import io.pgbaton.cli.check.CheckCommand;
import io.pgbaton.cli.cluster.ClusterGroupCommand;
import io.pgbaton.cli.events.EventsCommand;
import io.pgbaton.cli.failover.FailoverCommand;
import io.pgbaton.cli.help.CompletionCommand;
import io.pgbaton.cli.help.HelpLayout;
import io.pgbaton.cli.help.OptionsCommand;
import io.pgbaton.cli.history.HistoryCommand;
import io.pgbaton.cli.hold.HoldCommand;
import io.pgbaton.cli.hold.ReleaseCommand;
import io.pgbaton.cli.keys.EtcdUsersCommand;
import io.pgbaton.cli.keys.KeysCommand;
import io.pgbaton.cli.migrate.MigrateCommand;
import io.pgbaton.cli.node.NodeCommand;
import io.pgbaton.cli.pod.PodReportCommand;
import io.pgbaton.cli.pod.PodRestoreCommand;
import io.pgbaton.cli.receivers.ReceiversCommand;
import io.pgbaton.cli.report.ReportCommand;
import io.pgbaton.cli.restart.RestartCommand;
import io.pgbaton.cli.site.SiteCommand;
import io.pgbaton.cli.status.StatusCommand;
import io.pgbaton.cli.switchover.SwitchoverCommand;
import io.pgbaton.cli.tokens.TokensCommand;
import io.pgbaton.cli.upgrade.MajorUpgradeCommand;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Starts the {@code pgbaton} command. */
public final class Main {

    private static final Set<String> HELP = Set.of("-h", "--help");

    private Main() {}

    /** Runs the command and ends the process with its exit status. */
    public static void main(String[] args) {
        boolean verbose = Arrays.asList(args).contains("--verbose");
        // Resolve host names as the services and other programs on this host do. Vert.x's own
        // resolver would query the name servers that JNDI reports, or public ones if the module
        // jdk.naming.dns is missing.
        System.setProperty("vertx.disableDnsResolver", "true");
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        LibraryLogging.configure(verbose);
        if (!verbose) {
            // Hide what libraries or the JVM print to standard error; it would only confuse the
            // user.
            System.setErr(
                    new PrintStream(
                            OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        }
        int status = commandLine(new LiveServices(), out, err, args).execute(args);
        out.flush();
        err.flush();
        // Use halt instead of exit: library threads that never end could block the shutdown.
        Runtime.getRuntime().halt(status);
    }

    /**
     * Builds the command line with only the subcommands that the arguments name, or with all of
     * them if the arguments name none, or request help or the completion script. Building the
     * picocli model of each command takes as long as running most commands, and PostgreSQL's start
     * waits for {@code node prepare}.
     */
    static CommandLine commandLine(
            CommandServices external, PrintWriter out, PrintWriter err, String... arguments) {
        Pgbaton root = new Pgbaton(external, out, err);
        Map<String, Supplier<Object>> commands = commands(root);
        Set<String> named = new LinkedHashSet<>(commands.keySet());
        named.retainAll(Arrays.asList(arguments));
        boolean all =
                named.isEmpty()
                        || named.contains("completion")
                        || !Collections.disjoint(HELP, Arrays.asList(arguments));
        CommandLine line = new CommandLine(root);
        commands.forEach((name, command) -> {
            if (all || named.contains(name)) {
                line.addSubcommand(command.get());
            }
        });
        addHelp(line);
        return line.setOut(out)
                .setErr(err)
                .setHelpFactory(new HelpLayout())
                .setUsageHelpWidth(100)
                .setUsageHelpAutoWidth(false)
                .registerConverter(java.time.Duration.class, Main::duration)
                .registerConverter(java.time.Instant.class, by(TimestampParser::read))
                .registerConverter(SinceOption.class, by(SinceOption::read))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionStrategy(parsed -> execute(root, parsed))
                .setExecutionExceptionHandler(new CommandExceptionHandler(root))
                .setParameterExceptionHandler(Main::usage);
    }

    private static Map<String, Supplier<Object>> commands(Pgbaton root) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("check", () -> new CheckCommand(root));
        commands.put("status", () -> new StatusCommand(root));
        commands.put("events", () -> new EventsCommand(root));
        commands.put("apply", () -> new ApplyCommand(root));
        commands.put("history", () -> new HistoryCommand(root));
        commands.put("audit", () -> new AuditCommand(root));
        commands.put("report", () -> new ReportCommand(root));
        commands.put("switchover", () -> new SwitchoverCommand(root));
        commands.put("failover", () -> new FailoverCommand(root));
        commands.put("restart", () -> new RestartCommand(root));
        commands.put("hold", () -> new HoldCommand(root));
        commands.put("release", () -> new ReleaseCommand(root));
        commands.put("backup", () -> BackupCommand.withSubcommands(root));
        commands.put("drill", () -> DrillCommand.withSubcommands(root));
        commands.put("restore", () -> new RestoreCommand(root));
        commands.put("etcd-users", () -> new EtcdUsersCommand(root));
        commands.put("pod-report", () -> new PodReportCommand(root));
        commands.put("pod-restore", () -> new PodRestoreCommand(root));
        commands.put("major-upgrade", () -> MajorUpgradeCommand.withSubcommands(root));
        commands.put("migrate", () -> MigrateCommand.withSubcommands(root));
        commands.put("site", () -> SiteCommand.withSubcommands(root));
        commands.put("receivers", () -> ReceiversCommand.line(root));
        commands.put("tokens", () -> TokensCommand.withSubcommands(root));
        commands.put("keys", () -> KeysCommand.withSubcommands(root));
        commands.put("cluster", () -> ClusterGroupCommand.withSubcommands(root));
        commands.put("node", () -> NodeCommand.withSubcommands(root));
        commands.put("options", () -> new OptionsCommand());
        commands.put("completion", () -> new CompletionCommand());
        return commands;
    }

    /**
     * Adds the help option to a command and its subcommands. The option cannot be inherited,
     * because {@code -h} means the host for {@code check}.
     */
    private static void addHelp(CommandLine command) {
        CommandLine.Model.CommandSpec spec = command.getCommandSpec();
        String[] names =
                HELP.stream()
                        .filter(name -> spec.findOption(name) == null)
                        .sorted()
                        .toArray(String[]::new);
        spec.addOption(
                CommandLine.Model.OptionSpec.builder(names)
                        .usageHelp(true)
                        .description("Show this help and exit.")
                        .build());
        command.getSubcommands().values().forEach(Main::addHelp);
    }

    /**
     * Runs the parsed command. Rejects {@code pgbaton -h db1 check}, which would otherwise print
     * the help and exit with 0, the status that means that the check found no problem.
     */
    private static int execute(Pgbaton root, CommandLine.ParseResult parsed) {
        for (CommandLine.ParseResult level = parsed; level != null; level = level.subcommand()) {
            if (level.hasMatchedOption("--etcd")) {
                root.preferEtcd();
            }
        }
        CommandLine.ParseResult command = parsed.subcommand();
        if (command != null
                && command.commandSpec().userObject() instanceof CheckCommand
                && (parsed.isVersionHelpRequested()
                        || (parsed.isUsageHelpRequested() && parsed.originalArgs().size() > 2))) {
            throw new CommandLine.ParameterException(
                    command.commandSpec().commandLine(),
                    "nothing was checked: -h and -V before the command name show the help and the"
                            + " version; to specify a host, run: pgbaton check -h HOST");
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static int usage(CommandLine.ParameterException e, String[] args) {
        CommandLine command = e.getCommandLine();
        String meant =
                e instanceof CommandLine.UnmatchedArgumentException unmatched
                                && !unmatched.getSuggestions().isEmpty()
                        ? "; did you mean " + unmatched.getSuggestions().getFirst() + "?"
                        : "";
        command.getErr()
                .println(
                        "pgbaton: "
                                + withoutPasswords(String.valueOf(e.getMessage()))
                                + meant
                                + "; see: "
                                + command.getCommandSpec().qualifiedName()
                                + " --help");
        return CommandLine.ExitCode.USAGE;
    }

    /**
     * Masks passwords in a usage error. picocli reports the words of an unquoted connection string
     * as unmatched arguments.
     */
    private static String withoutPasswords(String message) {
        return message.replaceAll("(?s)(password\\s*=).*", "$1...")
                .replaceAll("(://[^:/@]*:).*@", "$1...@");
    }

    private static java.time.Duration duration(String text) {
        return io.pgbaton.cluster.spec.Quantity.lenientDuration(text)
                .orElseThrow(() ->
                        new CommandLine.TypeConversionException(
                                "'" + text + "' is not a duration such as 30s, 15m or 2h"));
    }

    private static <T> CommandLine.ITypeConverter<T> by(Function<String, T> reader) {
        return text -> {
            try {
                return reader.apply(text);
            } catch (IllegalArgumentException e) {
                throw new CommandLine.TypeConversionException(e.getMessage());
            }
        };
    }
}
