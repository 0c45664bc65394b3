package io.pgbaton.cli.restart;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.OperationCommand;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.UsageException;
import io.pgbaton.cli.switchover.ForceOption;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.RestartRequest.RestartStep;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.requests.ClusterOperations;
import io.pgbaton.operations.requests.OperationRequest;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton restart}. */
@Command(
        name = "restart",
        header = "Perform a rolling restart of the nodes that have settings pending a restart.",
        description = {
            "",
            "The standbys are restarted first, with the cluster file's restart.command, and each only while all others are"
                    + " in sync. The primary is restarted last, after a switchover. Nodes without pending settings"
                    + " (pg_settings.pending_restart) are skipped. The rolling restart stops if a node does not come back.",
            "",
            "No node is stopped unless all remaining ones pass a check of their configuration files,"
                    + " preloaded libraries, TLS files and limits. To lower max_connections or a similar"
                    + " limit, the primary is restarted first and in place, which disconnects its clients.",
            "",
            "Exit status: 0 all nodes are running again (with --dry-run: the plan was shown), 1 otherwise."
        },
        footer = {
            "# Show which nodes need a restart, and for which settings",
            "pgbaton restart --dry-run",
            "# Restart these nodes, one at a time",
            "pgbaton restart"
        })
public final class RestartCommand extends OperationCommand {

    private final Map<String, RestartRequest.Step> reported = new HashMap<>();

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "Restart only this node, even if it has no pending settings.")
    private @Nullable String node;

    @Option(
            names = "--dry-run",
            description =
                    "Show which nodes would be restarted and for which settings, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--cancel",
            description =
                    "Cancel the rolling restart in progress. The current node finishes its restart, and no other node is restarted.")
    private boolean cancel;

    @Mixin private final ForceOption force = new ForceOption();

    @Mixin private final OptionalReason reason = new OptionalReason();

    @Mixin private final Author author = new Author();

    public RestartCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected void check() {
        if (cancel && (dryRun || node != null)) {
            throw new UsageException("--cancel cannot be combined with --node or --dry-run");
        }
    }

    @Override
    protected int run(ClusterOperations operations) {
        OperationRecord ended =
                cancel
                        ? operations.submit(
                                new OperationRequest.Cancel(
                                        reason.text(), OperationType.RESTART.label(), false),
                                author.name())
                        : waiting(operations)
                                .run(
                                        new OperationRequest.Restart(
                                                reason.text(),
                                                dryRun,
                                                node,
                                                force.isSet() ? true : null,
                                                null),
                                        author.name(),
                                        running -> progress(running.request(RestartRequest.class)));
        return end(operations.cluster(), ended.request(RestartRequest.class));
    }

    private void progress(RestartRequest request) {
        if (top().json()) {
            return;
        }
        for (RestartStep stop : request.stops()) {
            if (stop.step() != reported.put(stop.node(), stop.step())) {
                top().out().println("  " + line(stop));
            }
        }
        top().out().flush();
    }

    private static String line(RestartStep stop) {
        return "%-12s %s%s%s"
                .formatted(
                        stop.node(),
                        stop.step().name().toLowerCase(Locale.ROOT),
                        stop.moves()
                                ? ", after a switchover"
                                : stop.inPlace() ? ", in place, which disconnects its clients" : "",
                        stop.pending().isEmpty() ? "" : ": " + String.join(", ", stop.pending()));
    }

    private int end(String cluster, RestartRequest request) {
        boolean succeeded =
                switch (request.state()) {
                    case DONE, CHECKED -> true;
                    case CANCELLED -> cancel;
                    default -> false;
                };
        if (top().json()) {
            top().printJson(request);
            return succeeded ? 0 : 1;
        }
        progress(request);
        String answer = request.answer();
        String output =
                switch (request.state()) {
                    case DONE -> answer == null ? "every node is back in sync" : answer;
                    case CHECKED ->
                            request.stops().isEmpty()
                                    ? "no setting is pending a restart"
                                    : "these nodes would be restarted, in this order"
                                            + (answer == null ? "" : "; " + answer);
                    case CANCELLED -> "the rolling restart was canceled: " + answer;
                    case REFUSED ->
                            "the rolling restart was refused, and nothing was changed: " + answer;
                    case STOPPED -> "the rolling restart ended early: " + answer;
                    case ASKED, RUNNING ->
                            throw new IllegalStateException("request has not ended: " + request);
                };
        (succeeded ? top().out() : top().err())
                .println((succeeded ? "cluster " + cluster + ": " : "pgbaton: ") + output);
        return succeeded ? 0 : 1;
    }
}
