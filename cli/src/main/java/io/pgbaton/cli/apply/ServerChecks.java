package io.pgbaton.cli.apply;

import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.apply.Admitted;
import io.pgbaton.operations.apply.IdentificationWait;
import io.pgbaton.operations.apply.ParameterWait;
import io.pgbaton.operations.apply.Refused;
import io.pgbaton.operations.apply.ServerReport;
import io.pgbaton.operations.apply.Trust;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Runs the checks of {@code apply} that contact servers, and reports their results. */
record ServerChecks(Pgbaton root, Admitted admitted) {

    /**
     * Contacts the servers at new and changed addresses.
     *
     * @throws CommandException if the file must not be stored
     */
    ServerReport run(Trust trust) {
        Instant now = root.external().clock().instant();
        Optional<String> misplaced = admitted.trustObjection(trust, now);
        if (misplaced.isPresent()) {
            throw new CommandException(misplaced.get());
        }
        ServerReport report =
                admitted.serversToCheck(trust, now)
                        .map(changed ->
                                root.external()
                                        .withClusterDialer(dialer ->
                                                changed.check(dialer, root.external()::sleep)))
                        .orElse(ServerReport.NONE);
        if (!report.objections().isEmpty()) {
            throw new CommandException(
                    new Refused(
                                    "cluster %s is not changed, because the file does not match the servers:"
                                            .formatted(admitted.spec().name()),
                                    report.objections())
                            .message());
        }
        report.notes().forEach(note -> root.err().println("pgbaton: " + note));
        return report;
    }

    /**
     * Waits for the coordinator to set changed parameters, and prints which restarts they need.
     *
     * @throws CommandException if a node has refused a parameter, or the time has run out
     */
    void awaitParameters(Store store, Duration wait) {
        ClusterSpec spec = admitted.spec();
        if (wait.isZero()
                || admitted.previousSpec()
                        .map(ClusterSpec::parameters)
                        .equals(Optional.of(spec.parameters()))) {
            return;
        }
        ParameterReport report =
                new ParameterWait(
                                store,
                                () -> root.external().clock().instant(),
                                root.external()::sleep)
                        .await(spec, wait)
                        .orElseThrow(() ->
                                new CommandException(
                                        "the file is stored, but no coordinator has applied spec.parameters yet; to follow that, run: pgbaton status"));
        if (!report.driftLines().isEmpty()) {
            throw new CommandException(
                    new Refused(
                                    "the file is stored, but these parameters keep their previous values:",
                                    report.driftLines())
                            .message());
        }
        report.lines().forEach(line -> root.err().println("pgbaton: " + line));
    }

    /**
     * Waits for the coordinator to identify the servers that could not be checked from this host.
     *
     * @throws CommandException if it has not done so in time
     */
    void awaitUnchecked(Store store, ServerReport report, Duration wait) {
        if (report.unchecked().isEmpty() || wait.isZero()) {
            return;
        }
        List<String> waiting =
                new IdentificationWait(
                                store,
                                () -> root.external().clock().instant(),
                                root.external()::sleep)
                        .awaitIdentification(admitted.spec(), report.unchecked(), wait);
        if (!waiting.isEmpty()) {
            throw new CommandException(
                    "the file is stored, but the server at the new address of %s has not been identified, so pgbaton still uses the previous address; for the reason, run: pgbaton status"
                            .formatted(String.join(", ", waiting)));
        }
    }
}
