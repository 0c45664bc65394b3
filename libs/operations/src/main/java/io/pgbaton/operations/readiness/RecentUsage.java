package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link DatabaseUsage} of a managed cluster's databases, and caches each result for a
 * minute, because the checks repeat every few seconds while an alert is firing. Thread-safe.
 */
public final class RecentUsage implements DatabaseUsage.Source {

    private static final Duration RETENTION = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** A cached result. Exactly one of {@code usage} and {@code refusal} is null. */
    private record Answer(
            long at, @Nullable DatabaseUsage usage, @Nullable NodeException refusal) {}

    private final NodeDialer dialer;
    private final ClusterSpec spec;
    private final LongSupplier nanoTime;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();

    /**
     * Creates an empty cache for one cluster.
     *
     * @param nanoTime a monotonic clock
     */
    public RecentUsage(NodeDialer dialer, ClusterSpec spec, LongSupplier nanoTime) {
        this.dialer = dialer;
        this.spec = spec;
        this.nanoTime = nanoTime;
    }

    @Override
    public DatabaseUsage of(String node, String database) throws NodeException {
        answers.values()
                .removeIf(answer -> nanoTime.getAsLong() - answer.at() > RETENTION.toNanos());
        Answer answer = answers.computeIfAbsent(database, _ -> read(node, database));
        DatabaseUsage usage = answer.usage();
        if (usage == null) {
            throw Objects.requireNonNull(answer.refusal());
        }
        return usage;
    }

    /** Clears the cache, so that the next calls query the server. */
    public void clear() {
        answers.clear();
    }

    private Answer read(String node, String database) {
        Login login = Login.readOnly(spec.credentials().control(), database);
        try (Session session = dialer.connect(spec.nodeOrThrow(node).address(), login, TIMEOUT)) {
            new ProfileReader(TIMEOUT).begin(session);
            return new Answer(nanoTime.getAsLong(), DatabaseUsage.read(session, TIMEOUT), null);
        } catch (NodeException e) {
            return new Answer(nanoTime.getAsLong(), null, e);
        }
    }
}
