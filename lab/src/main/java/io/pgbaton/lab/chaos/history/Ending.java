package io.pgbaton.lab.chaos.history;

/** The outcome of an operation, as far as its client knows. */
public enum Ending {
    /** The operation was acknowledged. */
    OK,
    /** The operation certainly had no effect, because its COMMIT was never sent. */
    FAIL,
    /** The outcome is unknown: the operation may have taken effect, or may still do so. */
    INFO
}
