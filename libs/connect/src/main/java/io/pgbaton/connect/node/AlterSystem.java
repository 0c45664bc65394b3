package io.pgbaton.connect.node;

/**
 * Runs {@code ALTER SYSTEM} for pgbaton's own parameters on every supported version. Before
 * PostgreSQL 17, the statement rejects a custom parameter that the session has not seen yet (T4).
 */
final class AlterSystem {
    private static final String UNDEFINED_OBJECT = "42704";

    /** Executes statements in one session. */
    @FunctionalInterface
    interface Statements {
        Rows execute(String sql) throws NodeException;
    }

    private AlterSystem() {}

    /** Executes a statement that sets or resets the given parameter. */
    static void run(Statements session, String parameter, String statement) throws NodeException {
        try {
            session.execute(statement);
        } catch (NodeException e) {
            if (!parameter.startsWith("pgbaton.") || !UNDEFINED_OBJECT.equals(e.sqlState())) {
                throw e;
            }
            // RESET defines the name. SET, or a setting of the role, would also hide the
            // server's value from current_setting().
            session.execute("reset " + parameter);
            session.execute(statement);
        }
    }
}
