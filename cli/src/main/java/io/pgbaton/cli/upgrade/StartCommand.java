package io.pgbaton.cli.upgrade;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.FileText;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Times;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.MajorUpgrade.State;
import io.pgbaton.cluster.domain.UpgradeRehearsal;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.orders.UpgradeOrders;
import io.pgbaton.operations.upgrade.UpgradeFinding;
import io.pgbaton.operations.upgrade.UpgradeSurvey;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton major-upgrade start}. */
@Command(
        name = "start",
        header = "Makes a cluster of the next major version beside the present one.",
        description = {
            "",
            "First every database of the primary is asked for what cannot be carried over while clients"
                    + " write. Then the new servers are made, and follow the old ones."
                    + " Clients notice nothing of it, and pgbaton major-upgrade cancel takes it back.",
            "",
            "It goes on when this command is ended; pgbaton major-upgrade status shows how far it is.",
            "",
            "Exit status: 0 the new side follows (with --dry-run: nothing stands against it), 1 not."
        })
final class StartCommand extends ClusterCommand {

    private static final int SHOWN = 8;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "VERSION",
            converter = MajorVersion.class,
            description = "The major version that the cluster is to have.")
    private int to;

    @Option(names = "--dry-run", description = "Only show what stands against it.")
    private boolean dryRun;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description =
                    "The cluster file as it is to be with the new servers (default: what pgbaton"
                            + " major-upgrade file --to prints, which has them on the same hosts).")
    private @Nullable Path file;

    @Mixin private final Author author = new Author();

    StartCommand(Pgbaton top) {
        super(top);
    }

    @Override
    protected int run(Store store, String cluster) {
        ServingSide serving = ServingSide.of(store, cluster, to);
        UpgradeSurvey survey = serving.survey();
        UpgradeRehearsal rehearsal =
                store.get(Key.rehearsal(cluster)).map(Versioned::value).orElse(null);
        if (dryRun || !survey.free()) {
            if (top().json()) {
                top().printJson(new Outlook(survey.version(), survey.findings(), rehearsal));
            } else {
                print(cluster, survey);
                top().out().println(told(rehearsal));
            }
            return survey.free() ? 0 : 1;
        }
        if (!top().json()) {
            top().out().println(told(rehearsal));
        }
        String next =
                file == null
                        ? serving.next(to)
                        : FileText.of(file, "name the new side's cluster file with -f");
        UpgradeOrders upgrades = new UpgradeOrders(store, cluster, top().external().clock());
        MajorUpgrade order =
                upgrades.start(
                        author.name(),
                        serving.spec(),
                        serving.primary(),
                        next,
                        ClusterSpecReader.read(next, "the new side's cluster file"),
                        survey.major(),
                        to);
        UpgradeOutput output = new UpgradeOutput(top(), cluster, upgrades);
        MajorUpgrade ended =
                upgrades.await(
                        order,
                        EnumSet.of(State.FOLLOWING, State.REMOVING, State.OVER),
                        output::progress,
                        top().external()::sleep);
        return output.end(ended, ended.state() == State.FOLLOWING);
    }

    /**
     * The results of the pre-flight checks, as printed with {@code --json}.
     *
     * @param rehearsal the latest rehearsal; null if there was none
     */
    record Outlook(
            String version, List<UpgradeFinding> findings, @Nullable UpgradeRehearsal rehearsal) {}

    private String told(@Nullable UpgradeRehearsal rehearsal) {
        String how = "pgbaton major-upgrade rehearse --to " + to;
        if (rehearsal == null || rehearsal.to() != to) {
            return "not rehearsed yet; on a database host, as PostgreSQL's system user: " + how;
        }
        return "rehearsed %s by %s: %s"
                .formatted(
                        Times.since(rehearsal.at(), now()),
                        rehearsal.author(),
                        rehearsal.found().isEmpty()
                                ? "PostgreSQL %d took the schema".formatted(to)
                                : String.join("; ", rehearsal.found()));
    }

    private void print(String cluster, UpgradeSurvey survey) {
        top().out().printf("cluster %s: from PostgreSQL %s to %d%n", cluster, survey.version(), to);
        print("against it:", survey.findings().stream().filter(UpgradeFinding::refuses).toList());
        print("to know:", survey.findings().stream().filter(f -> !f.refuses()).toList());
        top().out()
                .println(
                        survey.free()
                                ? "nothing stands against it"
                                : "it cannot begin yet; mend what stands against it, and look again");
    }

    private void print(String head, List<UpgradeFinding> findings) {
        if (!findings.isEmpty()) {
            top().out().println(head);
            findings.forEach(this::print);
        }
    }

    private void print(UpgradeFinding finding) {
        String where = finding.database() == null ? "" : "database " + finding.database() + ": ";
        int more = finding.names().size() - SHOWN;
        top().out()
                .printf(
                        "  %s%s: %s%s%n      %s%n",
                        where,
                        finding.what(),
                        String.join(
                                ", ", finding.names().subList(0, Math.min(SHOWN, SHOWN + more))),
                        more > 0 ? " and " + more + " more (--json has all)" : "",
                        finding.advice());
    }
}
