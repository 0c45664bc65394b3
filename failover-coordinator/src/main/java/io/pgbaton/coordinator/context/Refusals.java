package io.pgbaton.coordinator.context;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reports each refusal once: in etcd, for {@code pgbaton status}, and as an event. A refusal that
 * only an operator's command can end raises an alert immediately. Any other refusal raises one if
 * it persists, because no node may be accepting writes.
 */
public final class Refusals {

    private static final Logger LOG = Logger.getLogger(Refusals.class);

    /**
     * The delay before a refusal raises an alert. A failover that is refused only briefly continues
     * automatically.
     */
    static final Duration ALERT_DELAY = Duration.ofSeconds(10);

    /** How often the stored refusal is updated with the WAL that remains to be replayed. */
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private @Nullable Veto toldVeto;
    private Epoch toldEpoch = Epoch.NONE;
    private Set<String> reportedNodes = Set.of();
    private Instant since = Instant.EPOCH;
    private boolean called;
    private Instant storedAt = Instant.EPOCH;

    /**
     * Whether the alert of a refusal may be firing. An earlier decider may have raised one without
     * storing its refusal.
     */
    private boolean mayBeFiring = true;

    public Refusals(RecoveryContext context, JournalStore journalStore) {
        this.context = context;
        this.journalStore = journalStore;
    }

    /**
     * Reports a refusal, unless it is the same as the last one reported.
     *
     * @param epoch the epoch of the open recovery, or of the topology if none is open; {@code node
     *     prepare} relies on this value
     */
    public void report(Epoch epoch, Veto veto, String reason, Map<String, String> nodes) {
        Instant now = context.clock().instant();
        mayBeFiring = true;
        if (veto != toldVeto) {
            since = now;
            called = false;
        }
        alertIfPersistent(veto, reason, now);
        if (veto == toldVeto && epoch.equals(toldEpoch) && nodes.keySet().equals(reportedNodes)) {
            if (veto == Veto.WAITING_FOR_REPLAY && now.isAfter(storedAt.plus(REFRESH_INTERVAL))) {
                store(epoch, veto, reason, nodes);
            }
            return;
        }
        toldVeto = veto;
        toldEpoch = epoch;
        reportedNodes = Set.copyOf(nodes.keySet());
        LOG.warnf("operation refused veto=%s reason=%s nodes=%s", veto.label(), reason, nodes);
        alert(veto, reason);
        store(epoch, veto, reason, nodes);
        context.publishRefusal(epoch, veto, reason, new TreeMap<>(nodes), now);
    }

    private void store(Epoch epoch, Veto veto, String reason, Map<String, String> nodes) {
        storedAt = context.clock().instant();
        journalStore
                .notices()
                .refusal(new Refusal(epoch, veto.label(), reason, new TreeMap<>(nodes), storedAt));
    }

    /**
     * Makes the next refusal be reported even if it is unchanged, because an operator has made a
     * new request and waits for the result.
     */
    public void forceNextReport() {
        reportedNodes = Set.of();
        toldEpoch = Epoch.NONE;
    }

    /** Removes the stored refusal, and resolves the alerts of all refusals. */
    public void clear() {
        resolve(null);
        if (mayBeFiring) {
            Arrays.stream(Veto.values())
                    .forEach(veto -> Alert.ofCluster(context, veto.alert()).clear());
            mayBeFiring = false;
        }
        toldVeto = null;
        reportedNodes = Set.of();
        journalStore.notices().refusal(null);
    }

    /**
     * Raises the alert for a refusal that persists. The alert is raised only once, because the
     * reason may contain figures that change at every check.
     */
    private void alertIfPersistent(Veto veto, String reason, Instant now) {
        if (!called && veto.command().isEmpty() && !now.isBefore(since.plus(ALERT_DELAY))) {
            called = true;
            Alert.ofCluster(context, veto.alert()).raise(Severity.CRITICAL, reason);
        }
    }

    /** Raises an alert, once, if the failover waits only for an operator's command. */
    private void alert(Veto veto, String reason) {
        resolve(veto);
        if (veto.command().isEmpty() || storedAlertingVeto().filter(veto::equals).isPresent()) {
            return;
        }
        Alert.ofCluster(context, veto.alert())
                .raise(
                        Severity.CRITICAL,
                        reason + "; to start the failover, run " + veto.command().get());
    }

    /**
     * Resolves the alert of the stored refusal, whichever decider raised it, unless that refusal
     * has the given veto.
     */
    private void resolve(@Nullable Veto except) {
        journalStore
                .notices()
                .refusal()
                .map(Refusal::veto)
                .filter(label -> except == null || !label.equals(except.label()))
                .ifPresent(label -> context.events().clearAlert(context.spec().name(), label));
    }

    /** Returns the veto of the stored refusal, if it is one that raises an alert immediately. */
    private Optional<Veto> storedAlertingVeto() {
        return journalStore
                .notices()
                .refusal()
                .flatMap(refusal ->
                        Arrays.stream(Veto.values())
                                .filter(v -> v.label().equals(refusal.veto()))
                                .findFirst())
                .filter(veto -> veto.command().isPresent());
    }
}
