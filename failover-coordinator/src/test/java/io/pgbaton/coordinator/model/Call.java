package io.pgbaton.coordinator.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A call of the production code to a node or to etcd. The calling thread blocks until the model
 * responds.
 */
sealed interface Call {

    /** Returns the name of the thread that waits for the response. */
    String thread();

    /**
     * A request for a new connection.
     *
     * @param session the name of the resulting session
     * @param control whether it is a control session, which other control sessions terminate (I11)
     */
    record Connect(String thread, String session, String node, boolean control) implements Call {
        @Override
        public String toString() {
            return "connects to " + node + (control ? " (control)" : "");
        }
    }

    /** A connection attempt that returns once the postmaster has accepted it. */
    record Ping(String thread, String node) implements Call {
        @Override
        public String toString() {
            return "pings " + node;
        }
    }

    /**
     * A statement in an open session.
     *
     * @param statement the model's interpretation of the SQL
     */
    record Query(
            String thread, String session, String node, String sql, ModelServer.Statement statement)
            implements Call {

        static Query of(String thread, String session, String node, String sql) {
            return new Query(thread, session, node, sql, ModelServer.parse(sql));
        }

        /** Returns whether the statement waits for a condition. */
        boolean waits() {
            return statement.onTimeout() != ModelServer.OnTimeout.NONE;
        }

        /** Returns whether the statement changes anything. */
        boolean changes() {
            return statement.sort() != ModelServer.Sort.LOOK;
        }

        @Override
        public String toString() {
            return node + ": " + ModelServer.shortened(sql);
        }
    }

    /** A linearizable read from etcd. */
    record Listing(String thread, String prefix) implements Call {
        @Override
        public String toString() {
            return "reads etcd";
        }
    }

    /**
     * A conditional etcd transaction.
     *
     * @param fence the token of the decider that must hold the lease, or 0 if the transaction needs
     *     no lease
     */
    record Commit(String thread, long fence, List<Write> writes) implements Call {
        @Override
        public String toString() {
            return "writes " + writes;
        }
    }

    /**
     * One change in a transaction.
     *
     * @param expected the mod revision that was read
     * @param json the new value, or null to delete the key
     * @param leased whether the key is attached to the decider's lease
     */
    record Write(String path, long expected, @Nullable String json, boolean leased) {
        @Override
        public String toString() {
            return Etcd.describe(path, json);
        }
    }
}
