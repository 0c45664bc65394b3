package io.pgbaton.lab.command;

import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.Figures;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Prints the summary of a failover or switchover at the end of a demo. */
final class Summary {

    private Summary() {}

    static void print(DrillOutcome outcome, Path logs) {
        Figures figures = outcome.figures();
        Screen.print("summary");
        row("write gap", millis(outcome.load().writeGap()) + " without any acknowledged write");
        row("worst connection", millis(outcome.load().worstConnectionGap()));
        row(
                "failed statements",
                "%d on %d connections, %d failed connection attempts"
                        .formatted(
                                outcome.load().failedStatements(),
                                outcome.load().connections(),
                                outcome.load().failedConnects()));
        outcome.load().errors().forEach((error, count) -> row("", count + " x " + error));
        row(
                "lost writes",
                outcome.lost()
                        .map(lost ->
                                "%d of %d acknowledged"
                                        .formatted(lost, outcome.load().acknowledged()))
                        .orElse(
                                "not counted: "
                                        + outcome.writable().size()
                                        + " nodes are writable"));
        row(
                "writable",
                outcome.writable().isEmpty() ? "none" : String.join(", ", outcome.writable()));
        row(
                "sealed",
                "epoch %s, primary %s"
                        .formatted(
                                outcome.sealedEpoch().map(String::valueOf).orElse("unknown"),
                                outcome.sealedPrimary().orElse("unknown")));
        row("detect", figure(figures.detect()));
        row("revoke", figure(figures.revoke()));
        row("promote", figure(figures.promote()));
        row("seal", figure(figures.seal()));
        row("pools", figure(figures.pools()));
        if (outcome.good()) {
            Screen.print("success: one writable node, a new epoch sealed, no write lost");
        } else {
            Screen.print("the demo failed; logs: " + logs);
        }
    }

    private static void row(String name, String value) {
        Screen.detail("%-18s %s".formatted(name, value));
    }

    private static String millis(Duration duration) {
        return duration.toMillis() + " ms";
    }

    private static String figure(Optional<Double> millis) {
        return millis.map("%.0f ms"::formatted).orElse("unknown");
    }
}
