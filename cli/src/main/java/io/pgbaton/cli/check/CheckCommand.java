package io.pgbaton.cli.check;

import io.pgbaton.check.CheckReport;
import io.pgbaton.check.ClusterCheck;
import io.pgbaton.check.Draft;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.UsageException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code pgbaton check}. */
@Command(
        name = "check",
        header = "Report what a failover of any PostgreSQL cluster would do today; change nothing.",
        description = {
            "",
            "The check needs neither etcd nor pgbaton's services: only PostgreSQL 14 or later, and a"
                    + " role with pg_monitor. A superuser can check more. Starting from the servers that you"
                    + " specify, the check discovers their upstream servers and standbys.",
            "",
            "It connects as psql does, with the PG* environment variables, service files and ~/.pgpass.",
            "",
            "Exit status: 0 no problem was found and nothing is unknown, 1 there is a critical finding or no server"
                    + " could be queried, 2 usage error, 3 there are warnings or something is unknown."
        },
        footer = {
            "# Check the cluster that the server db1 belongs to",
            "pgbaton check -h db1 -U postgres",
            "# Connect with a connection string",
            "pgbaton check \"host=db1,db2 user=postgres sslmode=verify-full\""
        })
public final class CheckCommand implements Callable<Integer> {

    private static final int EXIT_WARNINGS = 3;

    private final Pgbaton root;

    @Spec private @Nullable CommandSpec spec;

    @Mixin private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin private final PatroniOptions patroni = new PatroniOptions();

    @Option(
            names = "--accept",
            split = ",",
            paramLabel = "warning,unknown",
            hideParamSyntax = true,
            description = "Exit with status 0 despite warnings, unknown results, or both.")
    private Set<Accepted> accepted = Set.of();

    @Option(
            names = "--allow-difference",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Do not report this difference between the primary and its standbys, such as timezone or archive_mode@db3. Each finding gives its name.")
    private List<String> allowedDifferences = List.of();

    @Option(
            names = "--write",
            paramLabel = "FILE",
            description =
                    "Also write a new cluster file for these servers; --cluster sets the cluster's name.")
    private @Nullable Path write;

    /**
     * The kinds of result that {@code --accept} can exclude from the exit status, for example in a
     * CI pipeline.
     */
    enum Accepted {
        WARNING,
        UNKNOWN
    }

    public CheckCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        if (connection.lacksHost()) {
            return printHelp();
        }
        ClusterCheck.Request request = request(null);
        if (write != null && Files.exists(write, LinkOption.NOFOLLOW_LINKS)) {
            throw exists(write);
        }
        String question = "Password of " + request.login().user() + ": ";
        if (connection.promptsFirst()) {
            request =
                    request(
                            root.external()
                                    .promptSecret(question)
                                    .orElseGet(() -> PasswordPrompt.read(question, root.err())));
        }
        ClusterCheck.Outcome outcome = root.external().check(request);
        if (outcome instanceof ClusterCheck.Unseen unseen
                && unseen.password()
                && connection.promptsOnDemand()) {
            Optional<String> typed = root.external().promptSecret(question);
            if (typed.isPresent()) {
                outcome = root.external().check(request(typed.get()));
            }
        }
        return switch (outcome) {
            case ClusterCheck.Unseen unseen ->
                    throw new CommandException(
                            CheckText.of(unseen) + (unseen.password() ? "" : connection.hint()));
            case ClusterCheck.Seen seen -> printReport(seen);
        };
    }

    /**
     * Prints the help for {@code -h} without a value. Fails if there are other connection options
     * or {@code -h} is not last, so that {@code -h $HOST -U postgres} with an unset variable cannot
     * pass for a successful check.
     */
    private int printHelp() {
        CommandLine command = Objects.requireNonNull(spec).commandLine();
        command.usage(root.out());
        if (connection.hasOtherOptions()
                || !command.getParseResult().originalArgs().getLast().equals("-h")) {
            throw new UsageException("nothing was checked, because -h or --host has no value");
        }
        return 0;
    }

    private ClusterCheck.Request request(@Nullable String password) {
        return new ClusterCheck.Request(
                connection.login(root.external().environment(), password),
                patroni.access(),
                root.namedCluster(),
                allowedDifferences);
    }

    private int printReport(ClusterCheck.Seen seen) {
        CheckReport report = seen.report();
        if (root.json()) {
            root.printJson(report);
        } else {
            root.out().println(CheckText.of(report));
        }
        if (write != null) {
            write(write, seen.draft());
        }
        if (report.verdict() == CheckReport.Verdict.CRITICAL) {
            return 1;
        }
        boolean warned = !report.findings().isEmpty() && !accepted.contains(Accepted.WARNING);
        boolean unsure = !report.unknown().isEmpty() && !accepted.contains(Accepted.UNKNOWN);
        return warned || unsure ? EXIT_WARNINGS : 0;
    }

    private void write(Path file, Draft draft) {
        if (draft.text() == null) {
            throw new CommandException(
                    file
                            + " was not written: "
                            + CheckText.sanitize(String.join(" ", draft.next())));
        }
        try {
            Files.writeString(file, draft.text(), StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw exists(file);
        } catch (IOException e) {
            throw new CommandException(
                    file + " cannot be written; check that its directory exists and is writable",
                    e);
        }
        root.err().println("\n" + file + " was written.");
        draft.next().forEach(step -> root.err().println("  " + CheckText.sanitize(step)));
    }

    private static CommandException exists(Path file) {
        return new CommandException(
                file + " already exists and was not overwritten; specify a new file with --write");
    }
}
