package io.pgbaton.monitor;

import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.monitor.adapter.Clock;
import io.pgbaton.monitor.adapter.postgres.NodeObserver;
import io.pgbaton.monitor.domain.Cadence;
import io.pgbaton.monitor.domain.HeartbeatRun;
import io.pgbaton.monitor.domain.LoginRun;
import io.pgbaton.monitor.domain.OutcomeRun;
import io.pgbaton.monitor.domain.ProbeResult;
import io.pgbaton.monitor.domain.ProbeTimes;
import io.pgbaton.monitor.domain.SilenceDeadline;
import io.pgbaton.monitor.domain.SlowestAnswer;
import io.pgbaton.monitor.domain.WatchPlan.NodeTarget;
import java.time.Duration;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Probes one node on its own virtual thread, for as long as the node is in the cluster file. Probes
 * run at a fixed interval, less often on a standby of an idle cluster, and also immediately when
 * the connection breaks or a late answer arrives, {@code refusedGap} after a first refused
 * connection, and {@code silence} after a first missed probe. Most probes of an idle cluster's
 * primary are only pings (docs/design/decisions/0145).
 */
final class NodeWatch implements PeriodicTask.Step, AutoCloseable {

    private static final Logger LOG = Logger.getLogger(NodeWatch.class);

    private final String cluster;
    private final NodeTarget target;
    private final WatchContext context;
    private final Neighbours neighbours;
    private final NodeReports reports;
    private final Cadence cadence;
    private final SilenceDeadline deadline;
    private final NodeObserver observer;
    private final PeriodicTask task;
    private final SilenceRepeater repeater;
    private final PeriodicTask periodicTask;
    private @Nullable OutcomeRun run;
    private @Nullable Duration answerLatency;
    private SlowestAnswer slowest = SlowestAnswer.NONE;
    private boolean wasIdle;
    private boolean wasAwaitingTurn;
    private boolean wasHeartbeatLate;

    /** The state that pings confirm, or null if the next probe must read the state. */
    private @Nullable StateRead lastRead;

    private record StateRead(ProbeResult.Answered answer, long nanos) {}

    /** The value of {@link Clock#stalledNanos} at the end of the previous probe. */
    private long stalledBefore;

    /** A node watch's access to the other watches of its cluster. */
    interface Neighbours {
        /** Returns whether the given node is the primary, as far as this monitor knows. */
        boolean isPrimary(String node);

        /** Triggers an immediate probe of every node except the given one. Must not block. */
        void wakeAllBut(String node);

        /**
         * Returns the current run of this vantage's heartbeats on a node, or null if it writes none
         * there.
         */
        @Nullable HeartbeatRun heartbeat(String node);

        /**
         * Returns the current run of this vantage's test logins to a node, or null if it tests none
         * there.
         */
        @Nullable LoginRun logins(String node);
    }

    NodeWatch(String cluster, NodeTarget target, WatchContext context, Neighbours neighbours) {
        this.cluster = cluster;
        this.target = target;
        this.context = context;
        this.neighbours = neighbours;
        this.reports = new NodeReports(cluster, target.address().node(), context, neighbours);
        WatchSettings settings = context.settings();
        Clock clock = context.clock();
        this.cadence =
                Cadence.forVantage(
                        target,
                        settings.vantage(),
                        settings.interval(),
                        clock.now().minusNanos(clock.nanos()));
        this.deadline = new SilenceDeadline(target.silence(), settings.timeout());
        this.observer =
                new NodeObserver(
                        context.dialer(),
                        target.address(),
                        settings.probeLogin(target.login()),
                        NodeObserver.Limits.of(settings.timeout(), target.silence()),
                        clock,
                        context.background(),
                        this::wake);
        this.task = new PeriodicTask("probe " + cluster + "/" + name(), clock, this);
        this.repeater = new SilenceRepeater(clock);
        this.periodicTask = new PeriodicTask("repeat " + cluster + "/" + name(), clock, repeater);
    }

    NodeTarget target() {
        return target;
    }

    void start() {
        task.start();
        if (SilenceRepeater.neededWith(context.settings())) {
            periodicTask.start();
        }
    }

    void wake() {
        task.wake();
    }

    @Override
    public long run() {
        long started = context.clock().nanos();
        OutcomeRun before = run;
        if (awaitsTurn(before, started)) {
            return cadence.nextTick(started);
        }
        boolean deciding = deadline.isDecidingProbe(before, started);
        if (deciding || cadence.probesOthersBefore(before)) {
            probeOtherNodes();
        }
        Duration timeout =
                before != null && before.outcome() == ProbeOutcome.ANSWERED
                        ? slowest.timeout(context.settings().timeout(), target.silence())
                        : deadline.timeoutAt(before, started, answerLatency);
        NodeObserver.Kind kind =
                deciding
                        ? NodeObserver.Kind.DECIDING
                        : mayPing(started) ? NodeObserver.Kind.PING : NodeObserver.Kind.STATE;
        StateRead read = lastRead;
        lastRead = null;
        ProbeResult result;
        try {
            result = observer.probe(timeout, kind);
        } finally {
            repeater.stop();
        }
        long ended = context.clock().nanos();
        long stalled = context.clock().stalledNanos() - stalledBefore;
        stalledBefore += stalled;
        return switch (result) {
            case ProbeResult.NotProbed(String problem) -> handleSkippedProbe(problem, ended);
            case ProbeResult.Unchanged(Duration latency) ->
                    confirm(kind == NodeObserver.Kind.PING ? read : null, latency, ended);
            case ProbeResult.Evidence evidence when isSpoiledByStall(evidence) -> endRun(ended);
            case ProbeResult.Evidence evidence ->
                    seen(
                            before == null ? null : before.excluding(stalled),
                            evidence,
                            new ProbeTimes(started, ended, timeout));
        };
    }

    /**
     * Returns whether this probe of a failed primary is skipped, because the cluster waits for its
     * turn. When the turn comes, this probes the standbys too.
     */
    private boolean awaitsTurn(@Nullable OutcomeRun before, long now) {
        if (before == null || before.outcome() == ProbeOutcome.ANSWERED) {
            wasAwaitingTurn = false;
            return false;
        }
        boolean awaiting = context.observations().demand().awaitsTurn(cluster, now);
        if (wasAwaitingTurn && !awaiting) {
            probeOtherNodes();
        }
        wasAwaitingTurn = awaiting;
        return awaiting && before.count() > 1 && now < cadence.nextIdleTick(before.lastNanos());
    }

    /**
     * Handles the answer to a ping.
     *
     * @param read the state that it confirms; null if the ping was late and reported as missed,
     *     which the next probe corrects at once
     */
    private long confirm(@Nullable StateRead read, Duration latency, long ended) {
        OutcomeRun after =
                OutcomeRun.after(run, ProbeOutcome.ANSWERED, context.clock().now(), ended);
        run = after;
        slowest = slowest.after(latency, ended);
        lastRead = read;
        if (read == null) {
            return ended;
        }
        long age = Duration.ofNanos(ended - read.nanos()).toMillis();
        context.observations()
                .confirm(reports.observation(read.answer(), after, latency.toNanos() / 1e6, age));
        return cadence.nextTick(ended);
    }

    /**
     * Returns whether a ping suffices. When a heartbeat becomes late, this also probes the
     * standbys, because the time for which they receive nothing counts from a probe.
     */
    private boolean mayPing(long now) {
        HeartbeatRun heartbeat = neighbours.heartbeat(name());
        LoginRun logins = neighbours.logins(name());
        boolean late = heartbeat != null && heartbeat.isLate(WatchSettings.HEARTBEAT_INTERVAL, now);
        if (late && !wasHeartbeatLate && wasIdle) {
            probeOtherNodes();
        }
        wasHeartbeatLate = late;
        return lastRead != null
                && now < cadence.nextIdleTick(lastRead.nanos())
                && !late
                && (logins == null || logins.run().outcome() == ProbeOutcome.ANSWERED)
                && context.isIdle(cluster);
    }

    /**
     * Returns whether a result must not be reported: an answer that may have waited unread for too
     * long, or a timeout of an overloaded monitor. An error from the node's host always counts.
     */
    private boolean isSpoiledByStall(ProbeResult.Evidence result) {
        return result instanceof ProbeResult.Answered answered
                ? answered.stalled().compareTo(context.settings().timeout()) > 0
                : result.outcome() == ProbeOutcome.SILENT && context.clock().overloaded();
    }

    /** Ends the current run of outcomes, because the node's state is unknown for a while. */
    private long endRun(long ended) {
        run = null;
        reports.forgetProgress();
        return cadence.nextTick(ended);
    }

    /** Handles a probe that could not be attempted. */
    private long handleSkippedProbe(String problem, long ended) {
        if (context.observations().notAsked(cluster, name(), problem)) {
            LOG.errorf(
                    "cannot probe the node, so this vantage cannot confirm its failure cluster=%s node=%s"
                            + " detail=%s",
                    cluster, name(), problem);
        }
        return endRun(ended);
    }

    private long seen(@Nullable OutcomeRun before, ProbeResult.Evidence result, ProbeTimes probe) {
        OutcomeRun after = OutcomeRun.after(before, result.outcome(), context.clock().now(), probe);
        run = after;
        if (neighbours.isPrimary(name())) {
            context.observations().demand().setPrimaryFailing(cluster, isFailing(after));
            if (after.outcome() != ProbeOutcome.ANSWERED) {
                context.observations().demand().recordDisturbance(cluster, probe.endedNanos());
            }
        }
        Duration latency = probe.latency();
        if (result instanceof ProbeResult.Answered answered) {
            latency = answered.latency();
            answerLatency = latency;
            slowest = slowest.after(latency, probe.endedNanos());
        }
        if (!Thread.currentThread().isInterrupted()) {
            double latencyMillis = latency.toNanos() / 1e6;
            Duration decisive =
                    target.silence().multipliedBy(2).plus(target.refusedGap()).plusSeconds(2);
            context.report(reports.observation(result, after, latencyMillis, null), decisive);
            if (after.outcome() == ProbeOutcome.SILENT) {
                repeater.repeat(() ->
                        context.publish(
                                reports.observation(result, after, latencyMillis, null), decisive));
            }
            reports.logChange(after, result);
        }
        return schedule(before, after, result);
    }

    /** Probes the other nodes if that is due, and returns the time of this node's next probe. */
    private long schedule(@Nullable OutcomeRun before, OutcomeRun after, ProbeResult result) {
        boolean idle = context.isIdle(cluster);
        // The standbys' last observations are too old for a cluster that is no longer idle.
        boolean becameBusy = wasIdle && !idle && after.outcome() == ProbeOutcome.ANSWERED;
        wasIdle = idle;
        if (becameBusy || cadence.probesOthersAfter(before, after)) {
            probeOtherNodes();
        }
        boolean standby =
                result instanceof ProbeResult.Answered answered
                        ? answered.state().inRecovery()
                        : !neighbours.isPrimary(name());
        if (idle && !standby && result instanceof ProbeResult.Answered answered) {
            lastRead = new StateRead(answered, after.lastNanos());
        }
        return idle && standby
                ? cadence.nextIdleTick(after.lastNanos())
                : deadline.nextProbe(after, cadence.nextProbe(after));
    }

    private boolean isFailing(OutcomeRun probes) {
        HeartbeatRun heartbeat = neighbours.heartbeat(name());
        return probes.outcome() != ProbeOutcome.ANSWERED
                || (heartbeat != null && heartbeat.outcome() == HeartbeatOutcome.UNANSWERED);
    }

    private void probeOtherNodes() {
        if (neighbours.isPrimary(name())) {
            neighbours.wakeAllBut(name());
        }
    }

    private String name() {
        return target.address().node();
    }

    @Override
    public void end() {
        repeater.stop();
        observer.close();
        context.observations().forgetNode(cluster, name());
    }

    @Override
    public void close() {
        task.close();
        periodicTask.close();
    }
}
