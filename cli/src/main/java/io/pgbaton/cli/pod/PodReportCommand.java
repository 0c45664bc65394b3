package io.pgbaton.cli.pod;

import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.pod.PodReport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pgbaton pod-report}. */
@Command(
        name = "pod-report",
        hidden = true,
        header = "Report the result of a change in a pod to the Kubernetes operator.",
        footer = {
            "# Report that the databases and roles exist",
            "pgbaton pod-report --subject databases --applied 2d772b45453e78cd"
        })
public final class PodReportCommand extends ClusterCommand {

    @Option(
            names = "--subject",
            required = true,
            paramLabel = "NAME",
            description = "Report on this node or task.")
    private String subject = "";

    @Option(
            names = "--applied",
            required = true,
            paramLabel = "VERSION",
            description = "Name the version that was applied.")
    private String version = "";

    @Option(
            names = "--error",
            paramLabel = "TEXT",
            description = "Report that the change has failed with this error.")
    private String error = "";

    @Option(
            names = "--progress",
            paramLabel = "TEXT",
            description = "Report this state of a long task.")
    private @Nullable String progress;

    public PodReportCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(Store store, String cluster) {
        if (!new PodReport(version, error, progress).store(store, cluster, subject)) {
            throw new CommandException(
                    "another pod has reported concurrently; run the command again");
        }
        return 0;
    }
}
