package io.pgbaton.backup.tool;

import java.util.HashSet;
import java.util.Set;

/**
 * Prevents this process from creating a stanza while another of its pgBackRest commands holds the
 * stanza's lock. pgBackRest fails instead of waiting for the lock.
 */
final class StanzaLocks {

    private final Set<String> working = new HashSet<>();

    /**
     * Runs the command that creates a stanza, unless the stanza is in use and therefore already
     * exists.
     */
    synchronized void createUnlessInUse(String stanza, Runnable command) {
        if (!working.contains(stanza)) {
            command.run();
        }
    }

    /**
     * Runs a command that locks a stanza, possibly for hours, after any running stanza creation has
     * finished.
     */
    void runLockingCommand(String stanza, Runnable command) {
        synchronized (this) {
            working.add(stanza);
        }
        try {
            command.run();
        } finally {
            synchronized (this) {
                working.remove(stanza);
            }
        }
    }
}
