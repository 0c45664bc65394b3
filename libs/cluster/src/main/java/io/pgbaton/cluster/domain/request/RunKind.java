package io.pgbaton.cluster.domain.request;

/** The kinds of job that a backup-scheduler runs, one at a time: backups and restore drills. */
public enum RunKind {
    BACKUP("backup"),
    DRILL("drill");

    private final String word;

    RunKind(String word) {
        this.word = word;
    }

    /** Returns the name of this kind of job, which is used in messages and in etcd keys. */
    public String label() {
        return word;
    }
}
