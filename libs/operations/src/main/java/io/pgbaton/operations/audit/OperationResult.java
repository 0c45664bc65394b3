package io.pgbaton.operations.audit;

/** The result of an operation. */
public enum OperationResult {
    /** The operation is waiting or running. */
    PENDING,
    /** The operation has completed, or its dry run found no blocker. */
    SUCCEEDED,
    /** There was nothing to do. */
    UNCHANGED,
    /** A check failed, and nothing was changed. */
    REFUSED,
    /** The operation started, but did not reach its goal. */
    FAILED,
    CANCELED,
    /** The request was replaced or deleted before its result was recorded. */
    UNKNOWN
}
