package io.pgbaton.monitor;

import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.monitor.domain.HeartbeatRun;
import io.pgbaton.monitor.domain.LoginRun;
import io.pgbaton.monitor.domain.OutcomeRun;
import io.pgbaton.monitor.domain.ProbeResult;
import io.pgbaton.monitor.domain.StandbyProgress;
import java.time.Duration;
import java.time.Instant;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Turns the probes of one node into observations and log messages. */
final class NodeReports {

    private static final Logger LOG = Logger.getLogger(NodeWatch.class);

    private final String cluster;
    private final String node;
    private final WatchContext context;
    private final NodeWatch.Neighbours neighbours;
    private @Nullable ProbeOutcome logged;
    private @Nullable StandbyProgress inflow;

    NodeReports(
            String cluster, String node, WatchContext context, NodeWatch.Neighbours neighbours) {
        this.cluster = cluster;
        this.node = node;
        this.context = context;
        this.neighbours = neighbours;
    }

    /** Forgets what a standby has received, because its state is unknown for a while. */
    void forgetProgress() {
        inflow = null;
    }

    /**
     * Returns the observation of a probe.
     *
     * @param stateAgeMillis the age of the state, if the probe was a ping
     */
    NodeObserved observation(
            ProbeResult.Evidence result,
            OutcomeRun now,
            double latencyMillis,
            @Nullable Long stateAgeMillis) {
        Instant at = context.clock().now();
        long nanos = now.lastNanos();
        Duration missing = now.missedFor();
        HeartbeatRun heartbeat = neighbours.heartbeat(node);
        LoginRun logins = neighbours.logins(node);
        Long stalledMillis = null;
        if (result instanceof ProbeResult.Answered answered) {
            inflow = StandbyProgress.after(inflow, answered.state(), nanos);
            stalledMillis = inflow == null ? null : inflow.stalledFor(nanos).toMillis();
        }
        return new NodeObserved(
                cluster,
                context.settings().vantage(),
                node,
                at,
                now.outcome(),
                now.since(),
                now.age().toMillis(),
                now.count(),
                missing == null ? null : missing.toMillis(),
                latencyMillis,
                detail(result, heartbeat),
                result instanceof ProbeResult.Answered answered ? answered.state() : null,
                heartbeat == null ? null : heartbeat.seen(nanos),
                stalledMillis,
                logins == null ? null : logins.seen(nanos),
                stateAgeMillis);
    }

    private static @Nullable String detail(ProbeResult result, @Nullable HeartbeatRun heartbeat) {
        if (result instanceof ProbeResult.Failed failed) {
            return failed.detail();
        }
        return heartbeat == null ? null : heartbeat.last().detail();
    }

    /** Logs the outcome if it differs from the one logged last. */
    void logChange(OutcomeRun after, ProbeResult result) {
        if (after.outcome() != logged) {
            LOG.infof(
                    "probe outcome changed cluster=%s node=%s outcome=%s before=%s detail=%s",
                    cluster,
                    node,
                    after.outcome(),
                    logged == null ? "none" : logged,
                    result instanceof ProbeResult.Failed failed ? failed.detail() : "-");
            logged = after.outcome();
        }
    }
}
