package io.pgbaton.operations.eventtext;

import io.pgbaton.cluster.domain.VerdictKind;

/** Describes a verdict about a primary in plain words. */
public final class VerdictText {

    private VerdictText() {}

    /**
     * Returns a clause that describes the verdict and can begin a sentence.
     *
     * @param verdict the verdict's name, as used in events and in the documentation
     */
    public static String of(String primary, String verdict) {
        return VerdictKind.of(verdict)
                .map(kind -> of(primary, kind))
                .orElse(primary + " is " + verdict);
    }

    private static String of(String primary, VerdictKind verdict) {
        return switch (verdict) {
            case HEALTHY -> primary + " is healthy and accepts writes";
            case SUSPECTED, INCONCLUSIVE -> primary + " may be down";
            case UNREACHABLE_FROM -> primary + " is unreachable from some vantages";
            case SILENT -> primary + " does not respond";
            case RESTARTING -> primary + " is starting, stopping or in crash recovery";
            case STUCK -> primary + " responds, but its commits hang";
            case DISK_FULL -> primary + " has a full disk";
            case READ_ONLY -> primary + " is read-only";
            case NO_LOGINS -> primary + " accepts no new connections";
            case SPLIT_BRAIN -> primary + " is not the only node that accepts writes (split brain)";
            case ZOMBIE -> primary + " is the primary, but an old primary also accepts writes";
            case DEAD -> primary + " is dead";
        };
    }
}
