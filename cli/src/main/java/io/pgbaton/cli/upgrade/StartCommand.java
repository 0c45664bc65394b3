package io.pgbaton.cli.upgrade;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.FileText;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Times;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.domain.upgrade.UpgradeRehearsal;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.requests.UpgradeRequests;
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
        header = "Create servers of the new major version alongside the current ones.",
        description = {
            "",
            "The command first checks every database on the primary for anything that cannot be migrated while"
                    + " clients write. It then creates the new servers, which replicate from the old ones. Clients are"
                    + " not affected, and pgbaton major-upgrade cancel undoes this step.",
            "",
            "The work continues if you interrupt the command; pgbaton major-upgrade status shows its progress.",
            "",
            "Exit status: 0 the new servers are replicating (with --dry-run: there are no blockers), 1 otherwise."
        },
        footer = {
            "# Check whether the cluster can be upgraded to PostgreSQL 18",
            "pgbaton major-upgrade start --to 18 --dry-run",
            "# Create the new servers on the same hosts",
            "pgbaton major-upgrade start --to 18"
        })
final class StartCommand extends ClusterCommand {

    private static final int MAX_SHOWN = 8;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "VERSION",
            converter = MajorVersion.class,
            description = "Upgrade to this major version.")
    private int to;

    @Option(names = "--dry-run", description = "Run the pre-flight checks and change nothing.")
    private boolean dryRun;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description =
                    "Use this cluster file for the new servers (default: the output of pgbaton"
                            + " major-upgrade file --to, which places them on the same hosts).")
    private @Nullable Path file;

    @Mixin private final OptionalReason reason = new OptionalReason();

    @Mixin private final Author author = new Author();

    StartCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(Store store, String cluster) {
        ActiveSide serving = ActiveSide.of(store, cluster, to);
        UpgradeSurvey survey = serving.survey();
        UpgradeRehearsal rehearsal =
                store.get(Key.rehearsal(cluster)).map(Versioned::value).orElse(null);
        if (dryRun || !survey.hasNoBlockers()) {
            if (top().json()) {
                top().printJson(
                                new Outlook(
                                        survey.version(),
                                        survey.findings(),
                                        rehearsal,
                                        MajorUpgrade.allowsSwitchback(survey.major())));
            } else {
                print(cluster, survey);
                top().out().println(describeRehearsal(rehearsal));
            }
            return survey.hasNoBlockers() ? 0 : 1;
        }
        if (!top().json()) {
            top().out().println(MajorUpgrade.describeRollback(survey.major()));
            top().out().println(describeRehearsal(rehearsal));
        }
        String next =
                file == null
                        ? serving.newClusterFile(to)
                        : FileText.of(file, "specify the new servers' cluster file with -f");
        UpgradeRequests upgrades = new UpgradeRequests(store, cluster, top().external().clock());
        MajorUpgrade upgrade =
                upgrades.start(
                        author.requester(reason.text()),
                        serving.spec(),
                        serving.primary(),
                        next,
                        ClusterSpecReader.read(next, "the new servers' cluster file"),
                        survey.major(),
                        to);
        UpgradeOutput output = new UpgradeOutput(top(), cluster, upgrades);
        MajorUpgrade ended =
                upgrades.await(
                        upgrade,
                        EnumSet.of(State.FOLLOWING, State.REMOVING, State.OVER),
                        output::printProgress,
                        top().external()::sleep);
        return output.printResult(ended, ended.state() == State.FOLLOWING);
    }

    /**
     * The results of the pre-flight checks, as printed with {@code --json}.
     *
     * @param rehearsal the latest rehearsal; null if there was none
     * @param switchback whether the upgrade can be rolled back after its switchover
     */
    record Outlook(
            String version,
            List<UpgradeFinding> findings,
            @Nullable UpgradeRehearsal rehearsal,
            boolean switchback) {}

    private String describeRehearsal(@Nullable UpgradeRehearsal rehearsal) {
        String how = "pgbaton major-upgrade rehearse --to " + to;
        if (rehearsal == null || rehearsal.to() != to) {
            return "not rehearsed yet; on a database host, as PostgreSQL's system user, run: "
                    + how;
        }
        return "rehearsed %s by %s: %s"
                .formatted(
                        Times.since(rehearsal.at(), now()),
                        rehearsal.author(),
                        rehearsal.found().isEmpty()
                                ? "PostgreSQL %d accepted the schema".formatted(to)
                                : String.join("; ", rehearsal.found()));
    }

    private void print(String cluster, UpgradeSurvey survey) {
        top().out().printf("cluster %s: from PostgreSQL %s to %d%n", cluster, survey.version(), to);
        top().out().println(MajorUpgrade.describeRollback(survey.major()));
        print("blockers:", survey.findings().stream().filter(UpgradeFinding::refuses).toList());
        print("notes:", survey.findings().stream().filter(f -> !f.refuses()).toList());
        top().out()
                .println(
                        survey.hasNoBlockers()
                                ? "no blockers were found"
                                : "the upgrade cannot start yet; fix the blockers, then run the checks again");
    }

    private void print(String head, List<UpgradeFinding> findings) {
        if (!findings.isEmpty()) {
            top().out().println(head);
            findings.forEach(this::print);
        }
    }

    private void print(UpgradeFinding finding) {
        String where = finding.database() == null ? "" : "database " + finding.database() + ": ";
        int more = finding.names().size() - MAX_SHOWN;
        top().out()
                .printf(
                        "  %s%s: %s%s%n      %s%n",
                        where,
                        finding.what(),
                        String.join(
                                ", ",
                                finding.names().subList(0, Math.min(MAX_SHOWN, MAX_SHOWN + more))),
                        more > 0 ? " and " + more + " more (--json lists all)" : "",
                        finding.advice());
    }
}
