package io.pgbaton.check;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.ConnectionStringLogin;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Connects to a specified or discovered server, and runs queries in a single read-only transaction.
 * The transaction also keeps a connection pool from spreading the queries over several servers.
 */
final class ReadOnlyQueries {

    /** The timeout for each statement. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    static final String APPLICATION_NAME = "pgbaton-check";

    /**
     * Begins the transaction. Restricts {@code search_path}, so that a user who can create
     * functions cannot make a superuser call them.
     */
    private static final String BEGIN =
            """
            begin isolation level read committed read only; set local search_path = pg_catalog, pg_temp;
            set local standard_conforming_strings = on; set local statement_timeout = '4s'\
            """;

    /** The queries to run on one connection. */
    @FunctionalInterface
    interface Question<T> {
        T ask(Session session) throws NodeException;
    }

    /** The result of querying a server: either a value or a failure. */
    record Answer<T>(@Nullable T value, @Nullable NodeException failure) {

        /** Returns the failure's message without the server's name. */
        String cause() {
            if (failure == null) {
                return "";
            }
            return String.valueOf(failure.getMessage()).replaceFirst("^.*? \\(.*?\\):? ", "");
        }

        /** Returns whether a server is running at the address but the login failed. */
        boolean rejected() {
            return failure != null && failure.kind() == NodeException.Kind.REJECTED;
        }

        /** Returns whether the server requires a password, or rejected the given one. */
        boolean passwordRefused() {
            return failure != null && Login.INVALID_PASSWORD.equals(failure.sqlState());
        }
    }

    /**
     * The SQLSTATEs that mean that the database does not exist, or that pg_hba.conf or the
     * database's privileges exclude the role.
     */
    private static final Set<String> DATABASE_REFUSED = Set.of("3D000", "28000", "42501", "55000");

    private final NodeDialer dialer;
    private final ConnectionStringLogin login;

    ReadOnlyQueries(NodeDialer dialer, ConnectionStringLogin login) {
        this.dialer = dialer;
        this.login = login;
    }

    /**
     * Runs queries in the database that the user specified. Without one, tries {@code postgres} and
     * then psql's default database.
     */
    <T> Answer<T> queryServer(NodeAddress server, Question<T> question) {
        Answer<T> answer = queryServer(server, login.database(), question);
        NodeException failure = answer.failure();
        if (failure == null
                || !answer.rejected()
                || !DATABASE_REFUSED.contains(String.valueOf(failure.sqlState()))
                || login.database().equals(login.databaseOfPsql())) {
            return answer;
        }
        Answer<T> second = queryServer(server, login.databaseOfPsql(), question);
        return second.rejected() && !second.passwordRefused() ? answer : second;
    }

    <T> Answer<T> queryServer(NodeAddress server, String database, Question<T> question) {
        try (Session session =
                dialer.connect(
                        server,
                        login.forServer(server, database, APPLICATION_NAME),
                        login.connectTimeout())) {
            session.query(BEGIN, TIMEOUT);
            T value = question.ask(session);
            session.query("rollback", TIMEOUT);
            return new Answer<>(value, null);
        } catch (NodeException e) {
            return new Answer<>(null, e);
        }
    }

    /**
     * Applies a function to all elements, at most {@code immediately} at a time, and returns the
     * results in input order.
     */
    static <K, T> Map<K, T> mapConcurrently(
            Collection<K> all, int immediately, Function<K, T> ask) {
        List<K> asked = List.copyOf(all);
        List<T> answers = asked.stream().gather(Gatherers.mapConcurrent(immediately, ask)).toList();
        Map<K, T> found = new LinkedHashMap<>();
        for (int i = 0; i < asked.size(); i++) {
            found.put(asked.get(i), answers.get(i));
        }
        return found;
    }
}
