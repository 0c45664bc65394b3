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
            case "healthy" -> primary + " answers, and takes writes";
            case "suspected", "inconclusive" -> primary + " may be dead";
            case "unreachable-from" -> primary + " is not reached from everywhere";
            case "silent" -> primary + " does not answer";
            case "restarting" -> primary + " starts, stops or recovers";
            case "stuck" -> primary + " answers, and commits nothing";
            case "disk-full" -> primary + " has a full disk";
            case "read-only" -> primary + " takes no writes";
            case "no-logins" -> primary + " takes no new logins";
            case "split-brain" -> primary + " is not the only node that takes writes";
            case "zombie" -> primary + " takes the writes, and an old primary does, too";
            default -> primary + " is " + verdict;
        };
    }
}
