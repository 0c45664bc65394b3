package io.pgbaton.operations.audit;

import static io.pgbaton.operations.audit.OperationResult.CANCELED;
import static io.pgbaton.operations.audit.OperationResult.FAILED;
import static io.pgbaton.operations.audit.OperationResult.PENDING;
import static io.pgbaton.operations.audit.OperationResult.REFUSED;
import static io.pgbaton.operations.audit.OperationResult.SUCCEEDED;

import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the result of an operation from the current state of its request. */
final class RequestResults {

    private RequestResults() {}

    /** Returns the record with the result and the details of the request. */
    static OperationRecord update(OperationRecord record, OperatorRequest request) {
        OperationRecord updated =
                switch (request) {
                    case SwitchoverRequest r -> switchover(record, r);
                    case ForcedFailoverRequest r -> failover(record, r);
                    case RestartRequest r -> record.withResult(restart(r), r.answer());
                    case BackupRun r -> record.withResult(run(r), r.answer());
                    case SiteActivationRequest r ->
                            record.withResult(siteTake(r), explain(r.answer(), r.checks()));
                    case Restoration r -> record.withResult(restore(r), r.answer());
                    case MajorUpgrade r -> record.withResult(upgrade(record, r), r.answer());
                    default -> throw new IllegalArgumentException("unknown request: " + request);
                };
        return updated.withDetails(OperationDetails.of(request));
    }

    private static OperationRecord switchover(OperationRecord record, SwitchoverRequest request) {
        SwitchoverReport report = request.report();
        String why = explain(request.reason(), report == null ? List.of() : report.checks());
        return switch (request.state()) {
            case ASKED, RUNNING -> record.withResult(PENDING, null);
            case DONE ->
                    record.withResult(
                            SUCCEEDED,
                            report == null
                                    ? null
                                    : "%s replaced %s as the primary in epoch %s"
                                            .formatted(
                                                    report.to(), report.from(), request.epoch()));
            case CHECKED ->
                    record.withResult(
                            checked(report != null && report.failedChecks().isEmpty()), why);
            case REFUSED -> record.withResult(REFUSED, why);
            case ROLLED_BACK -> record.withResult(FAILED, "rolled back: " + why);
            case OVERTAKEN -> record.withResult(FAILED, "superseded by a failover: " + why);
            case CANCELLED -> record.withResult(CANCELED, why);
        };
    }

    private static OperationRecord failover(OperationRecord record, ForcedFailoverRequest request) {
        FailoverReport report = request.report();
        OperationResult result =
                switch (request.state()) {
                    case ASKED, RUNNING -> PENDING;
                    case DONE -> SUCCEEDED;
                    case CHECKED -> checked(report != null && report.failedChecks().isEmpty());
                    case REFUSED -> REFUSED;
                    case READOPTED, WITHDRAWN -> FAILED;
                    case CANCELLED -> CANCELED;
                };
        return record.withResult(
                result, explain(request.answer(), report == null ? List.of() : report.checks()));
    }

    private static OperationResult restart(RestartRequest request) {
        return switch (request.state()) {
            case ASKED, RUNNING -> PENDING;
            case DONE, CHECKED -> SUCCEEDED;
            case REFUSED -> REFUSED;
            case STOPPED -> FAILED;
            case CANCELLED -> CANCELED;
        };
    }

    private static OperationResult run(BackupRun run) {
        return switch (run.state()) {
            case ASKED, RUNNING -> PENDING;
            case DONE -> SUCCEEDED;
            case FAILED -> FAILED;
            case CANCELLED -> CANCELED;
        };
    }

    private static OperationResult siteTake(SiteActivationRequest request) {
        return switch (request.state()) {
            case ASKED, RUNNING -> PENDING;
            case DONE -> SUCCEEDED;
            case CHECKED -> checked(request.allChecksPassed());
            case REFUSED -> REFUSED;
            case GIVEN_UP -> FAILED;
        };
    }

    private static OperationResult restore(Restoration request) {
        return switch (request.state()) {
            case RUNNING -> PENDING;
            case DONE -> SUCCEEDED;
            case CANCELLED -> CANCELED;
        };
    }

    /** All steps of an upgrade share one request, so the result depends on the step. */
    private static OperationResult upgrade(OperationRecord step, MajorUpgrade upgrade) {
        if (step.is(OperationType.UPGRADE_START)) {
            return switch (upgrade.state()) {
                case BUILDING -> PENDING;
                case FOLLOWING, ASKED, EXCHANGED -> SUCCEEDED;
                case LOST -> FAILED;
                case REMOVING, OVER -> upgrade.moved() ? SUCCEEDED : CANCELED;
            };
        }
        if (step.is(OperationType.UPGRADE_CANCEL) || step.is(OperationType.UPGRADE_FINISH)) {
            return upgrade.hasEnded() ? SUCCEEDED : PENDING;
        }
        if (upgrade.moved() == step.is(OperationType.UPGRADE_SWITCHOVER)) {
            return SUCCEEDED;
        }
        return upgrade.state() == MajorUpgrade.State.ASKED ? PENDING : FAILED;
    }

    private static OperationResult checked(boolean feasible) {
        return feasible ? SUCCEEDED : REFUSED;
    }

    /** Joins the service's explanation and the failed checks; returns null if there are none. */
    private static @Nullable String explain(
            @Nullable String answer, List<SwitchoverReport.Check> checks) {
        String text =
                Stream.concat(
                                Stream.ofNullable(answer),
                                checks.stream()
                                        .filter(check -> !check.passed())
                                        .map(SwitchoverReport.Check::detail))
                        .collect(Collectors.joining("; "));
        return text.isEmpty() ? null : text;
    }
}
