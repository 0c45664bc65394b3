package io.pgbaton.cluster.store;

/**
 * The decider's guard on an etcd transaction. The transaction succeeds only if the decider's key
 * still has this create revision (I1).
 */
public record LeaderGuard(Key<Member> key, long token) {}
