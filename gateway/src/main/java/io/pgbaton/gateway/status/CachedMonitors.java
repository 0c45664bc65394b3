package io.pgbaton.gateway.status;

import io.pgbaton.operations.status.MonitorReport;
import io.pgbaton.operations.status.StatusReader;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the health-monitors' observations for all clients of the gateway, and refreshes them at
 * most every two seconds. During a failover or switchover, whose decisions depend on the monitors,
 * they are not queried until the cached observations are too old to use.
 */
public final class CachedMonitors implements StatusReader.Monitors {

    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);

    /**
     * The maximum age of cached observations. It is below the 10 s after which the status treats an
     * observation as outdated.
     */
    private static final Duration MAX_AGE = Duration.ofSeconds(7);

    private record Answers(long atNanos, Map<String, MonitorReport> reports) {}

    private final StatusReader.Monitors monitors;
    private final BooleanSupplier roleMoves;
    private final Ticker ticker;
    private Answers last = new Answers(0, Map.of());
    private @Nullable CompletableFuture<Answers> pending;

    /** A monotonic clock in nanoseconds. */
    @FunctionalInterface
    interface Ticker {
        long nanos();
    }

    /**
     * @param roleMoves whether any cluster has a failover or switchover in progress
     */
    public CachedMonitors(StatusReader.Monitors monitors, BooleanSupplier roleMoves) {
        this(monitors, roleMoves, System::nanoTime);
    }

    CachedMonitors(StatusReader.Monitors monitors, BooleanSupplier roleMoves, Ticker ticker) {
        this.monitors = monitors;
        this.roleMoves = roleMoves;
        this.ticker = ticker;
    }

    /**
     * Returns the cached observations. Blocks for a refresh only if those of a monitor are missing
     * or too old.
     */
    @Override
    public Map<String, MonitorReport> ask(List<String> addresses) {
        Answers known;
        CompletableFuture<Answers> running;
        synchronized (this) {
            known = last;
            Duration age = Duration.ofNanos(ticker.nanos() - known.atNanos());
            boolean usable =
                    age.compareTo(MAX_AGE) < 0 && known.reports().keySet().containsAll(addresses);
            boolean due =
                    !usable || (age.compareTo(REFRESH_INTERVAL) >= 0 && !roleMoves.getAsBoolean());
            if (pending == null && due) {
                pending =
                        CompletableFuture.supplyAsync(
                                () -> now(addresses), Thread::startVirtualThread);
            }
            running = usable ? null : pending;
        }
        Map<String, MonitorReport> reports =
                running == null ? known.reports() : running.join().reports();
        Map<String, MonitorReport> wanted = new LinkedHashMap<>();
        for (String address : addresses) {
            MonitorReport report = reports.get(address);
            if (report != null) {
                wanted.put(address, report);
            }
        }
        return wanted;
    }

    private Answers now(List<String> addresses) {
        Map<String, MonitorReport> reports = Map.of();
        try {
            reports = monitors.ask(addresses);
        } finally {
            synchronized (this) {
                last = new Answers(ticker.nanos(), reports);
                pending = null;
            }
        }
        return new Answers(ticker.nanos(), reports);
    }
}
