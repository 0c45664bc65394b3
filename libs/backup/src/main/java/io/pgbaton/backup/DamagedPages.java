package io.pgbaton.backup;

/** Thrown when a node has damaged pages, which make its backup useless. Retrying does not help. */
public final class DamagedPages extends BackupException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception for damage on the primary.
     *
     * @param what a description of the damage
     * @param node the node that has the damaged pages
     */
    public DamagedPages(String what, String node) {
        this(
                what,
                node,
                "Switch over and back up the new primary: pgbaton switchover; pgbaton backup now. Then re-clone %s");
    }

    private DamagedPages(String what, String node, String advice) {
        super(
                "%s: %s has a faulty disk or faulty memory. %s (docs/operate/backups.md)"
                        .formatted(what, node, advice.formatted(node)));
    }

    /**
     * Creates the exception for damage on a standby. The next backup is taken from the primary,
     * which has its own files.
     */
    public static DamagedPages ofStandby(String what, String node) {
        return new DamagedPages(
                what, node, "Take a backup of the primary: pgbaton backup now. Then re-clone %s");
    }
}
