package io.pgbaton.lab.cluster;

import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Requests switchovers by writing to etcd as the pgbaton command does. Starting the command itself
 * would use CPU and distort the measurement.
 */
public final class SwitchoverOrder {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private SwitchoverOrder() {}

    /** Requests a switchover from the given primary, without waiting for it. */
    public static void submit(Lab lab, String primary) {
        submit(lab, primary, null);
    }

    /**
     * Requests a switchover to a given node, without waiting for it.
     *
     * @param to the target node, or null to let the decider choose
     */
    public static void submit(Lab lab, String primary, @Nullable String to) {
        new EtcdJsonClient(lab)
                .put(
                        Key.switchover(LabClusterFile.CLUSTER),
                        SwitchoverRequest.request(
                                UUID.randomUUID().toString(),
                                "lab, away from " + primary,
                                to,
                                null,
                                false,
                                Instant.now()));
    }

    /**
     * Requests a switchover, and waits for it.
     *
     * @throws LabFailure if it is refused or rolled back
     */
    public static void carryOut(Lab lab, String primary) {
        submit(lab, primary);
        SwitchoverRequest answer = awaitEnd(lab);
        if (answer.state() != SwitchoverRequest.State.DONE) {
            throw new LabFailure(
                    "the switchover ended as " + describe(answer), "See the coordinators' logs.");
        }
    }

    private static String describe(SwitchoverRequest answer) {
        SwitchoverReport report = answer.report();
        return "%s: %s %s"
                .formatted(
                        answer.state(),
                        answer.reason(),
                        report == null ? "" : report.failedChecks());
    }

    /** Waits until the latest switchover request has finished. */
    public static SwitchoverRequest awaitEnd(Lab lab) {
        EtcdJsonClient etcd = new EtcdJsonClient(lab);
        Await.until("the switchover to finish", TIMEOUT, () -> ended(etcd));
        return etcd.get(Key.switchover(LabClusterFile.CLUSTER)).orElseThrow();
    }

    /** Returns whether the latest switchover request has finished. */
    public static boolean ended(EtcdJsonClient etcd) {
        return etcd.get(Key.switchover(LabClusterFile.CLUSTER))
                .filter(request -> request.state().over())
                .isPresent();
    }
}
