package io.pgbaton.check;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Facts about the primary's databases that can be read only by connecting to each database.
 *
 * @param unlogged the number of unlogged tables in each database that has any
 * @param repmgr the database with the repmgr extension; null if none was found
 * @param unseen the databases that could not be queried
 */
record Databases(SortedMap<String, Long> unlogged, @Nullable String repmgr, List<String> unseen) {

    /** The empty result, used when there is no primary. */
    static final Databases NONE = new Databases(new TreeMap<>(), null, List.of());

    /**
     * The maximum number of databases to query, because each connection starts a server process.
     */
    private static final int MAX_DATABASES = 100;

    private static final int CONCURRENCY = 3;

    private static final String CONTENTS_QUERY =
            """
            select (select count(*) from pg_class where relpersistence = 'u' and relkind = 'r') as unlogged,
                   exists (select from pg_extension where extname = 'repmgr') as repmgr\
            """;

    /** Queries the primary's databases, and skips the remaining ones after the first timeout. */
    static Databases of(ReadOnlyQueries queries, ServerSnapshot primary) {
        SortedMap<String, Long> unlogged = new TreeMap<>();
        List<String> unseen = new ArrayList<>(primary.databases());
        String repmgr = null;
        AtomicBoolean silent = new AtomicBoolean();
        Map<String, Optional<Rows>> answers =
                ReadOnlyQueries.mapConcurrently(
                        unseen.stream().limit(MAX_DATABASES).toList(),
                        CONCURRENCY,
                        database ->
                                silent.get()
                                        ? Optional.empty()
                                        : queryContents(queries, primary, database, silent));
        for (Map.Entry<String, Optional<Rows>> answer : answers.entrySet()) {
            if (answer.getValue().isPresent()) {
                Rows rows = answer.getValue().get();
                unseen.remove(answer.getKey());
                unlogged.put(answer.getKey(), rows.bigint(0, "unlogged"));
                repmgr = rows.isTrue(0, "repmgr") ? answer.getKey() : repmgr;
            }
        }
        unlogged.values().removeIf(tables -> tables == 0);
        return new Databases(unlogged, repmgr, unseen);
    }

    private static Optional<Rows> queryContents(
            ReadOnlyQueries queries,
            ServerSnapshot primary,
            String database,
            AtomicBoolean silent) {
        ReadOnlyQueries.Answer<Rows> answer =
                queries.queryServer(
                        primary.address(),
                        database,
                        session -> session.query(CONTENTS_QUERY, ReadOnlyQueries.TIMEOUT));
        NodeException failure = answer.failure();
        if (failure != null && failure.kind() == NodeException.Kind.SILENT) {
            silent.set(true);
        }
        return Optional.ofNullable(answer.value());
    }
}
