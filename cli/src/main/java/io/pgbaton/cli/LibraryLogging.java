package io.pgbaton.cli;

import java.util.logging.ConsoleHandler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;

/** Keeps the log output of third-party libraries off the terminal. */
final class LibraryLogging {

    /**
     * A strong reference to the root logger, because a garbage-collected logger loses its level.
     */
    private static final Logger ROOT = Logger.getLogger("");

    private LibraryLogging() {}

    /** Disables logging or, if {@code verbose} is set, logs warnings to standard error. */
    static void configure(boolean verbose) {
        System.setProperty("io.netty.noUnsafe", "true");
        LogManager.getLogManager().reset();
        if (verbose) {
            ConsoleHandler handler = new ConsoleHandler();
            handler.setLevel(Level.WARNING);
            ROOT.addHandler(handler);
            ROOT.setLevel(Level.WARNING);
        } else {
            ROOT.setLevel(Level.OFF);
        }
    }
}
