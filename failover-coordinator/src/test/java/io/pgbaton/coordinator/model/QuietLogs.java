package io.pgbaton.coordinator.model;

import java.util.logging.Level;
import java.util.logging.Logger;

/** Suppresses pgbaton's log output below SEVERE, because the model runs millions of recoveries. */
final class QuietLogs {

    private static final Logger LOG = Logger.getLogger("io.pgbaton");

    private QuietLogs() {}

    static void now() {
        LOG.setLevel(Level.SEVERE);
    }
}
