package io.pgbaton.operations.readiness;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs queries in an open transaction, using a savepoint so that optional queries can fail without
 * aborting it.
 */
final class CatalogQueries {

    private final Session session;
    private final Duration timeout;

    CatalogQueries(Session session, Duration timeout) throws NodeException {
        this.session = session;
        this.timeout = timeout;
        session.query("savepoint profile", timeout);
    }

    /** One row of a result. */
    record Row(Rows rows, int index) {

        static List<Row> of(Rows rows) {
            return IntStream.range(0, rows.size()).mapToObj(index -> new Row(rows, index)).toList();
        }

        @Nullable String nullable(String column) {
            return rows.get(index, column);
        }

        /** Returns a column's value, or an empty string for SQL NULL. */
        String text(String column) {
            return rows.textOrEmpty(index, column);
        }

        boolean is(String column) {
            return rows.isTrue(index, column);
        }

        /** Splits a column's value into its lines. */
        Set<String> lines(String column) {
            return text(column).lines().collect(Collectors.toUnmodifiableSet());
        }
    }

    List<Row> rows(String sql) throws NodeException {
        return Row.of(session.query(sql, timeout));
    }

    /** Runs a query, and returns empty if the server responds with an error. */
    Optional<List<Row>> tryQuery(String sql) throws NodeException {
        try {
            return Optional.of(rows(sql));
        } catch (NodeException e) {
            if (e.kind() != NodeException.Kind.SQL) {
                throw e;
            }
            session.query("rollback to savepoint profile", timeout);
            return Optional.empty();
        }
    }
}
