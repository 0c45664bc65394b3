package io.pgbaton.cli.backup;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Progress;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.operations.audit.OperationRecord;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Prints the result of a backup or a drill, as text or as JSON. */
final class RunOutput {

    private final Pgbaton root;
    private final String cluster;
    private final RunKind kind;
    private final Progress progress;

    RunOutput(Pgbaton root, String cluster, RunKind kind) {
        this.root = root;
        this.cluster = cluster;
        this.kind = kind;
        this.progress = new Progress(root);
    }

    /** Prints the current step of a run that has started, once. */
    void printProgress(OperationRecord running) {
        Optional.ofNullable(running.detail()).ifPresent(progress::printStep);
    }

    /** Prints the result and returns the exit status. */
    int printResult(BackupRun run) {
        boolean succeeded = run.state() == BackupRun.State.DONE;
        if (root.json()) {
            root.printJson(run);
        } else if (succeeded) {
            root.out().println("cluster " + cluster + ": " + result(run));
        } else {
            root.out().flush();
            root.err()
                    .println(
                            "pgbaton: the %s of %s failed: %s"
                                    .formatted(kind.label(), cluster, run.answer()));
        }
        return succeeded ? 0 : 1;
    }

    private String result(BackupRun run) {
        BackupRun.DrillResult proof = run.proof();
        return proof == null
                ? kind.label() + " " + run.answer() + " is in the repository"
                : "%s; recovery time (RTO) %s, data loss (RPO) %s"
                        .formatted(run.answer(), seconds(proof.took()), seconds(proof.lost()));
    }

    static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
    }
}
