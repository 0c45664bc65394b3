package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Writes the suspicion key, which makes the pools pause. The key is written once for each vantage's
 * series of refused connections, and deleted when no vantage is refused any more. The
 * pool-configurators limit the length of the pause; this class has no timer.
 *
 * <p>The writes run in order on a background thread, with a separate {@link JournalStore}. No
 * decision depends on a suspicion, so failure detection does not wait for etcd.
 */
final class SuspicionWriter implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(SuspicionWriter.class);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final Lease lease;
    private final ExecutorService background =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().name("suspicion").factory());
    private final Map<String, Instant> known = new HashMap<>();
    private boolean asked;

    /** Whether the last requested write may have failed. Accessed from any thread. */
    private volatile boolean failed;

    /** Whether the book is in sync with etcd. Accessed only from the background thread. */
    private boolean loaded;

    /**
     * @param journalStore a book for the exclusive use of this writer
     */
    SuspicionWriter(RecoveryContext context, JournalStore journalStore, Lease lease) {
        this.context = context;
        this.journalStore = journalStore;
        this.lease = lease;
        write(() -> {});
    }

    /**
     * Updates the suspicion to match the vantages whose connections are currently refused. Does not
     * block.
     */
    void update(Topology topology, Judgement judgement) {
        Map<String, Instant> refusing = judgement.refusing();
        // Late observations do not clear a suspicion, or the pools would pause again and again.
        if (refusing.isEmpty() && judgement.verdict() instanceof Verdict.Inconclusive) {
            return;
        }
        boolean newRun = !known.entrySet().containsAll(refusing.entrySet());
        if (newRun || (failed && !refusing.isEmpty())) {
            failed = false;
            known.putAll(refusing);
            asked = true;
            put(
                    new Suspicion(
                            topology.epoch(),
                            topology.primary(),
                            context.clock().instant(),
                            refusing.keySet().stream().sorted().toList()));
        } else if (refusing.isEmpty()) {
            known.clear();
            clear();
        }
    }

    /** Deletes the suspicion, after a seal or when the primary responds again. Does not block. */
    void clear() {
        if (asked || failed) {
            failed = false;
            asked = false;
            put(null);
        }
    }

    private void put(@Nullable Suspicion suspicion) {
        write(() ->
                journalStore
                        .notices()
                        .writeSuspicion(suspicion, suspicion == null ? 0 : lease.id()));
    }

    private void write(Runnable work) {
        background.execute(() -> {
            try {
                if (!loaded) {
                    journalStore.load();
                    loaded = true;
                }
                work.run();
            } catch (StoreUnavailable | StepGuard.LeadershipLost e) {
                // Retried in the next round. The key is bound to the lease, so it
                // disappears with the term at the latest. The write may have been applied,
                // so reload before retrying.
                loaded = false;
                failed = true;
                LOG.infof("failed to write the suspicion key to etcd cause=%s", e.getMessage());
            }
        });
    }

    /** Stops accepting writes. Queued writes are still attempted while the lease lasts. */
    @Override
    public void close() {
        background.shutdown();
    }
}
