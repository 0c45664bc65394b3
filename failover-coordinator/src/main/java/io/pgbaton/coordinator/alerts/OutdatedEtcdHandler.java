package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Consent;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.UnknownPromises;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Adoption;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Handles the case that etcd is behind the nodes: it has lost the cluster's data, or has it only up
 * to an older epoch. No decision is then based on etcd. An alert is raised, and once an operator
 * consents, the cluster continues from the nodes' own records (docs/design/failover.md, "Etcd
 * lost").
 */
public final class OutdatedEtcdHandler {

    /** The interval between attempts to continue. Each attempt uses up one epoch number. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final Refusals refusals;
    private final Timers timers;
    private final UnknownPromises promises = new UnknownPromises();
    private Optional<Consent> received = Optional.empty();

    /**
     * @param nanoTime a monotonic clock
     */
    public OutdatedEtcdHandler(
            RecoveryContext context,
            JournalStore journalStore,
            Refusals refusals,
            LongSupplier nanoTime) {
        this.context = context;
        this.journalStore = journalStore;
        this.refusals = refusals;
        this.timers = new Timers(nanoTime);
    }

    /** Returns whether etcd's data is outdated, so that no decision may be based on it. */
    public boolean isOutdated(Evidence evidence) {
        return !against(evidence).isEmpty();
    }

    /**
     * Reports the refusal or, if an operator has consented, continues from the nodes' records.
     *
     * @return the outcome of the attempt to continue, or empty if none was made
     */
    public Optional<Outcome> refuseOrRecover(Evidence evidence) {
        Map<String, String> against = against(evidence);
        if (!timers.claimIfDue(this, RETRY_INTERVAL)) {
            return Optional.empty();
        }
        journalStore.load();
        Optional<Consent> consent =
                journalStore.requests().consent().filter(c -> c.validAt(context.clock().instant()));
        if (consent.isPresent()) {
            if (!consent.equals(received)) {
                refusals.forceNextReport();
                received = consent;
            }
            return Optional.of(new Adoption(context, journalStore).resume(consent.get().author()));
        }
        Epoch epoch = journalStore.topology().map(Topology::epoch).orElse(Epoch.FIRST);
        refusals.report(epoch, Veto.ETCD_BEHIND, reason(), against);
        return Optional.empty();
    }

    /** Returns the message for operators, including the command that ends the refusal. */
    public String reason() {
        return Veto.ETCD_BEHIND.text()
                + "; to continue from the nodes' records, run pgbaton apply -f FILE --recover "
                + context.spec().name();
    }

    /**
     * Returns the highest promise that etcd's data can account for. An adoption writes promises to
     * epoch 1 before etcd has any epoch. An unfinished adoption is simply repeated, so such
     * promises do not indicate data loss.
     */
    private Promise newest() {
        Promise newest = journalStore.highestPossiblePromise();
        return newest.epoch().equals(Epoch.NONE)
                ? new Promise(Epoch.FIRST, newest.token())
                : newest;
    }

    private Map<String, String> against(Evidence evidence) {
        Promise newest = newest();
        Map<String, String> against = new TreeMap<>();
        journalStore
                .requests()
                .staleCopyFlag()
                .ifPresent(back ->
                        against.put(
                                context.spec().name(),
                                "etcd has an outdated copy of the data, from %s (flagged by %s)"
                                        .formatted(back.saved(), back.author())));
        promises.recordAndFindUnknown(newest, context.spec(), evidence)
                .forEach((node, promise) ->
                        against.put(
                                node,
                                "has a record of epoch %s; etcd's data ends at epoch %s%s"
                                        .formatted(
                                                promise.epoch(),
                                                newest.epoch(),
                                                promise.epoch().equals(newest.epoch())
                                                        ? ", and does not include the decider that wrote that record"
                                                        : "")));
        return against;
    }
}
