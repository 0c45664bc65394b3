package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Raises an alert for each finding that persists, and resolves it when the finding is gone. Alerts
 * that a previous decider raised are kept. Not thread-safe.
 *
 * <p>Only the time in which a finding was observed counts. Nothing is checked during a failover or
 * a restore, so a finding from just before one and a finding from just after it do not add up to an
 * alert.
 */
final class LastingFindings {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /**
     * The most that one check adds to a finding's duration, however long ago the last one was. It
     * exceeds the time between the rounds of an idle cluster.
     */
    private static final Duration MAX_STEP = Duration.ofSeconds(4);

    private final Store store;
    private final RecoveryContext context;
    private final LongSupplier nanoTime;
    private final Map<Subject, Spell> periods = new HashMap<>();
    private @Nullable Long checkedAt;

    /** A clock in nanoseconds that advances only while checks run. */
    private long observed;

    private Epoch epoch = Epoch.NONE;
    private boolean inherited;

    private record Subject(Finding.Kind kind, String name) {}

    /**
     * An uninterrupted period in which a finding was present.
     *
     * @param since when the finding first appeared, in observed time
     * @param last when the finding was last present
     * @param reported whether its alert is firing
     */
    private record Spell(long since, long last, boolean reported) {}

    /**
     * @param nanoTime a monotonic clock
     */
    LastingFindings(Store store, RecoveryContext context, LongSupplier nanoTime) {
        this.store = store;
        this.context = context;
        this.nanoTime = nanoTime;
    }

    /** Returns whether the next check is due. */
    boolean due() {
        return checkedAt == null || nanoTime.getAsLong() - checkedAt >= CHECK_INTERVAL.toNanos();
    }

    /**
     * Raises and resolves alerts, given the complete list of current findings.
     *
     * @param current the sealed epoch; in a new one, findings without an alert are timed from zero
     */
    void update(Epoch current, Collection<Finding> found) {
        long now = nanoTime.getAsLong();
        if (checkedAt != null) {
            observed += Math.min(now - checkedAt, MAX_STEP.toNanos());
        }
        checkedAt = now;
        if (!inherited && !loadFiringAlerts(now)) {
            return;
        }
        if (!current.equals(epoch)) {
            epoch = current;
            periods.values().removeIf(spell -> !spell.reported());
        }
        found.forEach(finding -> extendPeriod(finding, now));
        periods.entrySet().removeIf(entry -> isOver(entry.getKey(), entry.getValue(), now));
    }

    private void extendPeriod(Finding finding, long now) {
        Subject subject = new Subject(finding.kind(), finding.subject());
        Spell before = periods.getOrDefault(subject, new Spell(observed, now, false));
        boolean reported =
                before.reported()
                        || observed - before.since() >= finding.kind().firingDelay().toNanos();
        periods.put(subject, new Spell(before.since(), now, reported));
        if (reported) {
            alert(subject)
                    .raise(
                            finding.critical() ? Severity.CRITICAL : Severity.WARNING,
                            finding.text());
        }
    }

    private boolean isOver(Subject subject, Spell spell, long now) {
        boolean over = now - spell.last() >= subject.kind().resolveDelay().toNanos();
        if (over && spell.reported()) {
            alert(subject).clear();
        }
        return over;
    }

    private Alert alert(Subject subject) {
        return new Alert(context, subject.name(), subject.kind().alert());
    }

    /** Loads the firing alerts from etcd, and returns whether that succeeded. */
    private boolean loadFiringAlerts(long now) {
        String prefix = Key.alertsPrefix(context.spec().name());
        try {
            for (Store.RawEntry entry : store.list(prefix).entries()) {
                FiringAlert stands = store.read(entry, FiringAlert.class).value();
                for (Finding.Kind kind : Finding.Kind.values()) {
                    if (kind.alert().matches(stands)) {
                        periods.put(
                                new Subject(kind, stands.subject()),
                                new Spell(observed, now, true));
                    }
                }
            }
            inherited = true;
        } catch (StoreUnavailable e) {
            inherited = false;
        }
        return inherited;
    }
}
