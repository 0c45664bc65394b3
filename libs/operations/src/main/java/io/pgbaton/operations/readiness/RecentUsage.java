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

    private static final Duration KEPT = Duration.ofMinutes(1);
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** A cached result. Exactly one of {@code usage} and {@code refusal} is null. */
    private record Answer(
            long at, @Nullable DatabaseUsage usage, @Nullable NodeException refusal) {}

    private final NodeDialer dialer;
    private final ClusterSpec spec;
    private final LongSupplier nanos;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();

    /**
     * Creates an empty cache for one cluster.
     *
     * @param nanos a monotonic clock
     */
    public RecentUsage(NodeDialer dialer, ClusterSpec spec, LongSupplier nanos) {
        this.dialer = dialer;
        this.spec = spec;
        this.nanos = nanos;
    }

    @Override
    public DatabaseUsage of(String node, String database) throws NodeException {
        answers.values().removeIf(answer -> nanos.getAsLong() - answer.at() > KEPT.toNanos());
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
        try (Session session = dialer.connect(spec.nodeOrThrow(node).address(), login, PATIENCE)) {
            new ProfileReader(PATIENCE).begin(session);
            return new Answer(nanos.getAsLong(), DatabaseUsage.read(session, PATIENCE), null);
        } catch (NodeException e) {
            return new Answer(nanos.getAsLong(), null, e);
        }
    }
}
