package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.DrainPlan;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import io.pgbaton.coordinator.recovery.switchover.TransactionWait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The active site's work before a site switchover, while the clients of both sites keep working: a
 * checkpoint, which shortens the primary's shutdown, and the wait for running transactions.
 */
final class HandoverPreparation {

    /** The name of the check in an answer that is not final yet. */
    static final String PREPARING = "preparing";

    /** The switchover proceeds after this time, while the checkpoint continues. */
    static final Duration CHECKPOINT_TIMEOUT = Duration.ofMinutes(1);

    private static final Logger LOG = Logger.getLogger(HandoverPreparation.class);
    private static final Duration POLL = Duration.ofMillis(100);

    private final SiteContext site;
    private final Topology topology;
    private volatile boolean running = true;
    private volatile @Nullable String waitedFrom;

    HandoverPreparation(SiteContext site, Topology topology) {
        this.site = site;
        this.topology = topology;
    }

    /** Returns the epoch in which the request was approved. */
    Epoch epoch() {
        return topology.epoch();
    }

    boolean isRunning() {
        return running;
    }

    /**
     * Returns when the wait for transactions began, by the primary's clock; null if it has not
     * succeeded.
     */
    @Nullable String waitedFrom() {
        return waitedFrom;
    }

    /**
     * Does the work, and returns the checks to add to the answer.
     *
     * @param interim sends an answer with further checks to the other site
     */
    List<SwitchoverReport.Check> run(
            String request, Consumer<List<SwitchoverReport.Check>> interim) {
        DrainPlan plan = site.decider().drainPlan(site.spec());
        List<SwitchoverReport.Check> checks = new ArrayList<>(checkPrivilege(site, topology));
        try {
            interim.accept(
                    List.of(
                            new SwitchoverReport.Check(
                                    PREPARING,
                                    true,
                                    "waiting for a checkpoint and for the running transactions on %s, while clients keep working"
                                            .formatted(topology.primary()))));
            if (checks.isEmpty()) {
                checkpoint();
            }
            TransactionWait wait =
                    new TransactionWait(
                            site.recovery()
                                    .access(
                                            new Promise(
                                                    topology.epoch(), site.journalStore().token())),
                            request,
                            topology.primary(),
                            plan.timeout());
            while (wait.shouldKeepWaiting()) {
                Wait.sleep(POLL);
            }
            wait.requireEnded();
            waitedFrom = wait.startTime();
        } catch (NodeException | SwitchoverAborted e) {
            checks.add(new SwitchoverReport.Check("calm", false, String.valueOf(e.getMessage())));
        } finally {
            running = false;
        }
        return checks;
    }

    private void checkpoint() {
        try (Session primary = site.poller().open(topology.primary())) {
            primary.query("checkpoint", CHECKPOINT_TIMEOUT);
        } catch (NodeException e) {
            LOG.warnf("checkpoint before the site switchover failed cause=%s", e.getMessage());
        }
    }

    /**
     * Returns a check if pgbaton may not run {@code CHECKPOINT}, or if the primary cannot be
     * queried.
     */
    static List<SwitchoverReport.Check> checkPrivilege(SiteContext site, Topology topology) {
        try (Session primary = site.poller().open(topology.primary())) {
            if (primary.query("select pg_has_role('pg_checkpoint', 'usage')", NodePoller.TIMEOUT)
                    .isTrue()) {
                return List.of();
            }
            return List.of(
                    new SwitchoverReport.Check(
                            SwitchoverReport.UNKNOWN,
                            true,
                            "how long %s will take to shut down, because pgbaton may not run CHECKPOINT beforehand; to allow it, run: grant pg_checkpoint to %s"
                                    .formatted(
                                            topology.primary(),
                                            site.spec().credentials().control().user())));
        } catch (NodeException e) {
            return List.of(
                    new SwitchoverReport.Check(
                            "checkpoint", false, e.getMessage() + "; try again"));
        }
    }
}
