package io.pgbaton.cli.backup;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.BackupRun;
import io.pgbaton.cluster.domain.RunKind;
import java.time.Duration;
import java.util.Locale;

/** Prints the result of a backup or a drill, as text or as JSON. */
final class RunOutput {

    private final Pgbaton top;
    private final String cluster;
    private final RunKind kind;

    RunOutput(Pgbaton top, String cluster, RunKind kind) {
        this.top = top;
        this.cluster = cluster;
        this.kind = kind;
    }

    /** Prints the result and returns the exit status. */
    int printResult(BackupRun run) {
        boolean good = run.state() == BackupRun.State.DONE;
        if (top.json()) {
            top.printJson(run);
        } else if (good) {
            top.out().println("cluster " + cluster + ": " + result(run));
        } else {
            top.out().flush();
            top.err()
                    .println(
                            "pgbaton: the %s of %s failed: %s"
                                    .formatted(kind.label(), cluster, run.answer()));
        }
        return good ? 0 : 1;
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
