package io.pgbaton.operations.check;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.TypedLogin;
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
 * Logs in where a connection string says, or at a server that was found, and asks in a transaction
 * that cannot write. That also keeps a pool from handing the questions to several servers.
 */
final class Visits {

    /** Of each statement. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    static final String APPLICATION_NAME = "pgbaton-check";

    /** Whoever may make functions in a database must not have a superuser call them. */
    private static final String BEGIN =
            """
            begin isolation level read committed read only; set local search_path = pg_catalog, pg_temp;
            set local standard_conforming_strings = on; set local statement_timeout = '4s'\
            """;

    /** What is asked in one visit. */
    @FunctionalInterface
    interface Question<T> {
        T ask(Session session) throws NodeException;
    }

    /** What came of it: one of both. */
    record Answer<T>(@Nullable T value, @Nullable NodeException failure) {

        /** Why there is no value, without the server's name. */
        String cause() {
            if (failure == null) {
                return "";
            }
            return String.valueOf(failure.getMessage()).replaceFirst("^.*? \\(.*?\\):? ", "");
        }

        /** Whether a server is running there, and the login failed. */
        boolean rejected() {
            return failure != null && failure.kind() == NodeException.Kind.REJECTED;
        }

        /** Whether the server requires a password, or another one. */
        boolean wantsPassword() {
            return failure != null && Login.INVALID_PASSWORD.equals(failure.sqlState());
        }
    }

    /** The database does not exist, or pg_hba.conf or its privileges exclude the role. */
    private static final Set<String> DATABASE_REFUSED = Set.of("3D000", "28000", "42501", "55000");

    private final NodeDialer dialer;
    private final TypedLogin login;

    Visits(NodeDialer dialer, TypedLogin login) {
        this.dialer = dialer;
        this.login = login;
    }

    /** In the given database; without one in {@code postgres}, or else in psql's default. */
    <T> Answer<T> at(NodeAddress server, Question<T> question) {
        Answer<T> answer = at(server, login.database(), question);
        NodeException failure = answer.failure();
        if (failure == null
                || !answer.rejected()
                || !DATABASE_REFUSED.contains(String.valueOf(failure.sqlState()))
                || login.database().equals(login.databaseOfPsql())) {
            return answer;
        }
        Answer<T> second = at(server, login.databaseOfPsql(), question);
        return second.rejected() && !second.wantsPassword() ? answer : second;
    }

    <T> Answer<T> at(NodeAddress server, String database, Question<T> question) {
        try (Session session =
                dialer.connect(
                        server, login.at(server, database, APPLICATION_NAME), login.patience())) {
            session.query(BEGIN, PATIENCE);
            T value = question.ask(session);
            session.query("rollback", PATIENCE);
            return new Answer<>(value, null);
        } catch (NodeException e) {
            return new Answer<>(null, e);
        }
    }

    /** Asks so many at once, and returns the answers in their order. */
    static <K, T> Map<K, T> each(Collection<K> all, int atOnce, Function<K, T> ask) {
        List<K> asked = List.copyOf(all);
        List<T> answers = asked.stream().gather(Gatherers.mapConcurrent(atOnce, ask)).toList();
        Map<K, T> found = new LinkedHashMap<>();
        for (int i = 0; i < asked.size(); i++) {
            found.put(asked.get(i), answers.get(i));
        }
        return found;
    }
}
