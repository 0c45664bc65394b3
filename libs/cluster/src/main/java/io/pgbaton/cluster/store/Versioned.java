package io.pgbaton.cluster.store;

/**
 * A value from etcd with its revisions, which guard a later write against concurrent changes.
 *
 * @param modRevision the revision of the last change; 0 if the key is absent
 */
public record Versioned<T>(T value, long createRevision, long modRevision) {}
