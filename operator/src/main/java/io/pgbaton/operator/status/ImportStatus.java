package io.pgbaton.operator.status;

import io.pgbaton.operations.pod.PodReport;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of {@code spec.import}.
 *
 * @param report the primary's latest report; null if there is none
 */
public record ImportStatus(@Nullable PodReport report) {

    static final String IMPORTING = "Importing";

    /** The version in the reports that k8s/images/pgbaton-import makes while it works. */
    private static final String RUNNING = "running";

    /** Returns the result if the import is complete or canceled. It never runs again then. */
    public Optional<String> result() {
        return Optional.ofNullable(report)
                .filter(last -> last.error().isEmpty() && !last.version().equals(RUNNING))
                .map(ImportStatus::progress);
    }

    /** Returns why a cluster with an import is not ready; empty if the import has ended. */
    public Optional<Finding> pending() {
        if (result().isPresent()) {
            return Optional.empty();
        }
        if (report == null) {
            return Optional.of(Finding.no(IMPORTING, "The import has not started yet."));
        }
        return Optional.of(
                report.error().isEmpty()
                        ? Finding.no(IMPORTING, progress(report))
                        : Finding.no(
                                "ImportFailed",
                                "The import has failed, and will be retried: " + report.error()));
    }

    private static String progress(PodReport report) {
        return Objects.requireNonNullElse(report.progress(), "").strip();
    }
}
