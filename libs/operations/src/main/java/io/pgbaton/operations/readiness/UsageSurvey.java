package io.pgbaton.operations.readiness;

import io.pgbaton.connect.node.NodeException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lazily reads what the primary's databases need on their host. Each database requires a
 * connection, so they are read only once a standby is known to lack something. Not thread-safe.
 */
final class UsageSurvey {

    private static final int MAX_DATABASES = 100;

    private final DatabaseUsage.Source source;
    private final String primary;
    private final List<String> databases;
    private @Nullable Map<String, DatabaseUsage> read;

    UsageSurvey(DatabaseUsage.Source source, String primary, List<String> databases) {
        this.source = source;
        this.primary = primary;
        this.databases = databases;
    }

    /** Returns the readable databases whose usage matches the predicate. */
    List<String> using(Predicate<DatabaseUsage> needs) {
        return read().entrySet().stream()
                .filter(entry -> needs.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the databases that could not be read. */
    List<String> unread() {
        return databases.stream().filter(database -> !read().containsKey(database)).toList();
    }

    private Map<String, DatabaseUsage> read() {
        if (read == null) {
            read = new TreeMap<>();
            for (String database :
                    databases.subList(0, Math.min(MAX_DATABASES, databases.size()))) {
                try {
                    read.put(database, source.of(primary, database));
                } catch (NodeException e) {
                    if (e.kind() != NodeException.Kind.REJECTED
                            && e.kind() != NodeException.Kind.SQL) {
                        break;
                    }
                }
            }
        }
        return read;
    }
}
