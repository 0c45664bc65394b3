package io.pgbaton.scheduler.work;

import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.LeaderElection;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This scheduler's participation in the leader election for one cluster, which ensures that only
 * one scheduler at a time manages the cluster's backups.
 */
public final class SchedulerElection implements AutoCloseable {

    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(8);

    private final LeaderElection election;

    /**
     * Joins the election.
     *
     * @param id the configured name of this process
     * @param address {@code host:port} of its HTTP interface
     * @param context creates a new context for each term, guarded by that term's fence
     * @param view supplies the latest cluster state
     */
    public SchedulerElection(
            String cluster,
            Store store,
            String id,
            String address,
            Function<LeaderGuard, BackupContext> context,
            Supplier<Optional<ClusterView>> view) {
        this.election =
                new LeaderElection(
                        store,
                        BackupKeys.scheduler(cluster),
                        id,
                        address,
                        TTL,
                        new Terms(context, view));
        election.start();
    }

    @Override
    public void close() {
        election.close();
    }

    /**
     * Starts the worker threads when this scheduler is elected, and stops them when it loses
     * leadership.
     */
    private static final class Terms implements LeaderElection.Listener {

        private final Function<LeaderGuard, BackupContext> contexts;
        private final Supplier<Optional<ClusterView>> view;
        private final List<Thread> threads = new ArrayList<>();
        private @Nullable BackupContext context;

        Terms(Function<LeaderGuard, BackupContext> contexts, Supplier<Optional<ClusterView>> view) {
            this.contexts = contexts;
            this.view = view;
        }

        @Override
        public void onElected(LeaderGuard leaderGuard, Lease lease) {
            BackupContext fresh = contexts.apply(leaderGuard);
            context = fresh;
            begin("backups-" + fresh.cluster(), new SchedulerTerm(fresh, view, leaderGuard));
            begin(
                    "archive-" + fresh.cluster(),
                    new ArchiveWatch(fresh, view, System::nanoTime, BackupTool::of));
            begin("log-" + fresh.cluster(), new WalGapMonitor(fresh, view));
        }

        private void begin(String name, Runnable work) {
            threads.add(Thread.ofPlatform().name(name).daemon().start(work));
        }

        @Override
        public void onLost() {
            threads.forEach(Thread::interrupt);
            try {
                for (Thread thread : threads) {
                    thread.join(SHUTDOWN_TIMEOUT);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            threads.clear();
            BackupContext over = context;
            if (over != null) {
                over.alerts().close();
            }
        }
    }
}
