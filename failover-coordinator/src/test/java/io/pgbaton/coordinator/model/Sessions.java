package io.pgbaton.coordinator.model;

/**
 * Builds and parses session names, which encode a session's node and whether it is a control
 * session.
 */
final class Sessions {

    private Sessions() {}

    static String name(String thread, int number, String node, boolean control) {
        return thread + "#" + number + (control ? "!" : "?") + node;
    }

    static String nodeOf(String session) {
        return session.substring(Math.max(session.lastIndexOf('!'), session.lastIndexOf('?')) + 1);
    }

    static boolean controls(String session, String node) {
        return session.endsWith("!" + node);
    }
}
