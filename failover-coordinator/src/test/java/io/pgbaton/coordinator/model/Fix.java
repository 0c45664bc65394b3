package io.pgbaton.coordinator.model;

/**
 * The specification's fix for each known way to lose a commit (V) and each dead end (H). A test
 * disables a fix by making the model give false responses; the production code is unchanged
 * (docs/design/model.md).
 */
enum Fix {
    /** V1: {@code node prepare} respects the open journal and the node's own promise. */
    PREPARE_HEEDS_PROMISE,
    /**
     * V2: a control session first terminates all other control sessions, and with them their
     * statements.
     */
    SESSIONS_END_OTHERS,
    /** V3: a promise is never erased. */
    PROMISE_STAYS,
    /** V4: promises are compared by epoch and token, not by epoch alone. */
    TOKENS_COUNT,
    /** V5: a standby is revoked by the handshake, not by an empty {@code pg_stat_wal_receiver}. */
    HANDSHAKE,
    /** V5, V8: a reload is verified on the postmaster, not only in one session. */
    POSTMASTER_ASKED,
    /**
     * V6: a rule becomes the current one only when every walsender reports a marker as flushed that
     * was written after the change.
     */
    RULE_CONFIRMED,
    /** V7: a recovery must also satisfy a pending rule. */
    PENDING_COUNTS,
    /** V7: a recovery must also satisfy the rule of an unsealed epoch. */
    UNSEALED_COUNTS,
    /** V8: a switchover fences the old primary with {@code synchronous_standby_names}. */
    STANDSTILL_FENCES,
    /** V8: the fence is verified on every walsender. */
    STANDSTILL_PROVEN,
    /**
     * I3 in a switchover: enough voters must be revoked there too. This also prevents V8 and H6, so
     * they occur only if it is disabled as well.
     */
    RULES_IN_SWITCHOVER,
    /**
     * V9: a node counts as promoted when it is on a new timeline, not merely when it has left
     * recovery.
     */
    SWITCH_SEEN,
    /** V10: a majority of the voters must be revoked, whatever n is. */
    MAJORITY,
    /** V11: WAL histories are compared by epoch markers, not only by timeline numbers and LSNs. */
    MARKERS_COMPARED,
    /** V12: a server is identified in each session, before anything else is sent to it. */
    SERVERS_IDENTIFIED,
    /** V13: the epochs' records are used to distinguish the branches of abandoned candidates. */
    BRANCHES_COMPARED,
    /** V14: a primary starts without etcd only if every other node responds. */
    EVERY_NODE_RESPONDS,
    /** V15: a change of the rule also changes {@code synchronized_standby_slots}. */
    SLOTS_FOLLOW_RULE,
    /** V15: a standby's {@code synchronized_standby_slots} lets no consumer receive anything. */
    STANDBYS_BLOCK_CONSUMERS,
    /** H1, H8: the old primary is re-adopted if no other node can be promoted. */
    READOPTION,
    /** H6: a switchover's candidate must have all the WAL that the old primary had flushed. */
    HANDOVER_AT_END,
    /**
     * H2, H3, H4: an epoch is abandoned if its candidate is lost or waits for lost voters. The next
     * epoch may re-adopt the old primary, keep the candidate under another rule, or promote a
     * descendant of the candidate.
     */
    NEXT_EPOCH_OPTION,
    /**
     * H9: an epoch whose candidate no standby can follow is abandoned, and the old primary is
     * re-adopted.
     */
    UNFOLLOWED_GIVEN_BACK,
    /**
     * H5: a node whose acknowledgement is needed rejoins as a standby of the promoted candidate
     * before the seal.
     */
    UNSEALED_REJOINED,
    /** H7: a recovery does not wait for a node that was killed in mid-promotion. */
    MID_PROMOTION_ABANDONED,
    /**
     * H7: a node that was killed in mid-promotion is turned back into a standby before it starts.
     */
    PROMOTION_UNDONE,
    /**
     * H7: an epoch that was abandoned before any node was repointed to its candidate does not count
     * for I3.
     */
    UNFOLLOWED_FORGOTTEN,
    /** I10: the next decider continues a recovery whose journal is open. */
    JOURNAL_RESUMED,
    /** H10: replay is not resumed on a standby that has paused it because of a limit. */
    LIMIT_RECOGNIZED,
    /** H10: such a standby is restarted, and gets the higher limit. */
    LIMIT_RESTARTED,
    /**
     * I15: a site keeps the primary role only after raising the promise of every remote node, not
     * only that of y.
     */
    EVERY_FAR_NODE,
    /** I15: a site keeps the primary role by raising promises, not only by writing its journal. */
    KEPT_BY_PROMISE,
    /** I15: the step {@code giving} is written to the journal before the baton is committed. */
    GIVING_FIRST
}
