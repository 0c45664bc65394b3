package io.pgbaton.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.PrivateFile;
import io.pgbaton.cli.SinceOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pgbaton report}. */
@Command(
        name = "report",
        header = "Write a support bundle with the status, history, events, settings and versions.",
        description = {
            "",
            "The bundle is one JSON file. It covers all clusters, unless --cluster selects one. If etcd or Kafka is unavailable, the"
                    + " bundle has the other parts, and names what is missing. Without etcd, the status comes from --monitors.",
            "",
            "The command reads no password files or keys. It leaves out the arguments and output of the cluster file's commands,"
                    + " and the values of parameters that can hold a secret. Host names, user names and the reasons that operators"
                    + " gave remain."
        },
        footer = {
            "# Write a bundle with the events of the last day",
            "pgbaton report pgbaton-report.json"
        })
public final class ReportCommand implements Callable<Integer> {

    private final Pgbaton root;

    @Parameters(
            paramLabel = "FILE",
            description = "The file to create, which must not exist, or - for standard output.")
    private Path file = Path.of("");

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Include the events and audit entries since this time, or of a period such as 2h (default: 1d).")
    private SinceOption since = new SinceOption.Back(Duration.ofDays(1));

    public ReportCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        SupportBundle bundle =
                new BundleCollector(root, since.forEvents(root.external().clock().instant()))
                        .collect();
        JsonNode redacted = Redaction.of(bundle);
        bundle.missing().forEach(part -> root.err().println("pgbaton: warning: " + part));
        if (file.toString().equals("-")) {
            root.printJson(redacted);
            return 0;
        }
        PrivateFile.create(file, redacted.toPrettyString() + "\n");
        if (root.json()) {
            root.printJson(Map.of("file", file.toString(), "missing", bundle.missing()));
        } else {
            root.out().println("support bundle written to " + file);
        }
        return 0;
    }
}
