package io.pgbaton.cli.switchover;

import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.connect.node.ConnectionStringLogin;
import io.pgbaton.measure.ClientEndpoint;
import io.pgbaton.measure.Limits;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --measure} option of a switchover, and its related options; a mixin. */
final class MeasureOptions {

    /**
     * The environment variable for {@code --through}. It is not declared as the option's default,
     * because picocli would expand a {@code $} in a password.
     */
    private static final String VARIABLE = "PGBATON_THROUGH";

    @Option(
            names = "--measure",
            description =
                    "Write to a dedicated test table during the switchover, and report what clients experience:"
                            + " the longest gap between commits, failed statements and lost writes.")
    private boolean measure;

    @Option(
            names = "--through",
            paramLabel = "CONNECTION",
            description =
                    "With --measure: connect the test clients with this psql connection string, for example \"host=pool"
                            + " port=6432 dbname=app user=app\" (environment: "
                            + VARIABLE
                            + "). The password may be in PGPASSWORD or ~/.pgpass.")
    private @Nullable String through;

    @Option(
            names = "--max-gap",
            paramLabel = "TIME",
            description =
                    "With --measure: fail if a client waits longer than this between two commits, for example 2s"
                            + " (default: no limit).")
    private @Nullable Duration maxGap;

    @Option(
            names = "--max-failed",
            paramLabel = "N",
            description = "With --measure: allow at most N failed statements (default: 0).")
    private @Nullable Integer maxFailed;

    /**
     * Returns whether {@code --measure} was given.
     *
     * @throws UsageException if a related option was given without it
     */
    boolean isEnabled() {
        if (!measure && (through != null || maxGap != null || maxFailed != null)) {
            throw new UsageException("--through, --max-gap and --max-failed require --measure");
        }
        return measure;
    }

    /**
     * @throws UsageException if a limit is impossible to meet
     */
    Limits limits() {
        if (maxGap != null && maxGap.toMillis() < 1) {
            throw new UsageException("--max-gap must be at least 1ms; omit it for no limit");
        }
        if (maxFailed != null && maxFailed < 0) {
            throw new UsageException("--max-failed must be 0 or more");
        }
        return new Limits(
                maxGap == null ? null : maxGap.toMillis(), maxFailed == null ? 0 : maxFailed);
    }

    /**
     * @throws UsageException if the client connection string is missing or invalid
     */
    ClientEndpoint clientEndpoint(Map<String, String> environment) {
        String text = through == null ? environment.getOrDefault(VARIABLE, "") : through;
        if (text.isBlank()) {
            throw new UsageException(
                    "--measure requires the clients' connection string: --through \"host=POOL port=6432"
                            + " dbname=app user=app\", or "
                            + VARIABLE);
        }
        try {
            return new ClientEndpoint(
                    new ConnectionStringLogin(ConnectionString.parse(text, environment), null));
        } catch (IllegalArgumentException e) {
            throw new UsageException(
                    (through == null ? VARIABLE : "--through") + ": " + e.getMessage());
        }
    }
}
