package io.pgbaton.operations.news;

/** Describes a verdict about a primary in plain words. */
public final class VerdictText {

    private VerdictText() {}

    /**
     * Returns a clause that describes the verdict and can begin a sentence.
     *
     * @param verdict the verdict's name, as used in events and in the documentation
     */
    public static String of(String primary, String verdict) {
        return switch (verdict) {
            case "healthy" -> primary + " is healthy and accepts writes";
            case "suspected", "inconclusive" -> primary + " may be down";
            case "unreachable-from" -> primary + " is unreachable from some vantages";
            case "silent" -> primary + " does not respond";
            case "restarting" -> primary + " is starting, stopping or in crash recovery";
            case "stuck" -> primary + " responds, but its commits hang";
            case "disk-full" -> primary + " has a full disk";
            case "read-only" -> primary + " is read-only";
            case "no-logins" -> primary + " accepts no new connections";
            case "split-brain" ->
                    primary + " is not the only node that accepts writes (split brain)";
            case "zombie" -> primary + " is the primary, but an old primary also accepts writes";
            default -> primary + " is " + verdict;
        };
    }
}
