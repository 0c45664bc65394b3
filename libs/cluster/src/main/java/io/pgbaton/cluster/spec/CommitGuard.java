package io.pgbaton.cluster.spec;

import java.util.regex.Pattern;

/** The names under which PostgreSQL loads pgbaton's module (docs/install/commit-guard.md). */
public final class CommitGuard {

    /** The module's file name, without its suffix. */
    public static final String LIBRARY = "pgbaton_commit_guard";

    /** The parameter that must list the module. */
    public static final String PARAMETER = "shared_preload_libraries";

    private static final Pattern ITEM =
            Pattern.compile("(^|[,/])[\\s\"]*" + LIBRARY + "(\\.so)?[\\s\"]*(,|$)");

    private CommitGuard() {}

    /** Returns whether a value of {@link #PARAMETER} lists the module, in any spelling. */
    public static boolean isListedIn(String libraries) {
        return ITEM.matcher(libraries).find();
    }
}
