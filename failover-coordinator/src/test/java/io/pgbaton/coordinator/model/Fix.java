package io.pgbaton.coordinator.model;

/**
 * What the specification does against each hole that the first model found. Switched off in the
 * model's ports: the production code stays as it is, and is lied to (docs/model.md).
 */
enum Fix {
    /** V1: {@code node prepare} heeds the open journal and the node's own promise. */
    PREPARE_HEEDS_PROMISE,
    /** V2: a control session ends all others before it acts, and they end with their statements. */
    SESSIONS_END_OTHERS,
    /** V3: a promise is never erased. */
    PROMISE_STAYS,
    /** V4: promises are compared with their tokens, not by epoch alone. */
    TOKENS_COUNT,
    /** V5: revoked by the handshake, not by an empty view. */
    HANDSHAKE,
    /** V5, V8: a postmaster is known to have read its files, not a session alone. */
    POSTMASTER_ASKED,
    /** V6: a rule is in force once every walsender has flushed a marker written after it. */
    RULE_CONFIRMED,
    /** V7: a pending rule counts. */
    PENDING_COUNTS,
    /** V7: an unsealed rule counts. */
    UNSEALED_COUNTS,
    /** V8: a switchover fences by names. */
    STANDSTILL_FENCES,
    /** V8: the fence is proven on every walsender. */
    STANDSTILL_PROVEN,
    /**
     * I3 in a switchover: enough voters are revoked there as well. It closes V8 and H6 a second
     * time; they come back only without it.
     */
    RULES_IN_SWITCHOVER,
    /** V9: promoted is who is on a new timeline, not who is out of recovery. */
    SWITCH_SEEN,
    /** V10: a majority of the voters is revoked, whatever n is. */
    MAJORITY,
    /** V11: the same line by epoch markers, not by numbers alone. */
    MARKERS_COMPARED,
    /** V12: a server is identified in each session, before anything else is sent to it. */
    SERVERS_IDENTIFIED,
    /** V13: the branches of abandoned candidates are told apart by the epochs' records. */
    BRANCHES_COMPARED,
    /** H1, H8: the old primary takes the role back where nobody else can. */
    READOPTION,
    /** H6: a switchover's candidate has all that the old primary had flushed. */
    HANDOVER_AT_END,
    /**
     * H2, H3, H4: an epoch whose candidate is lost, or waits for voters that are lost, is given up
     * for one that may give the role back, go on under another rule, or prove descent.
     */
    NEXT_EPOCH_OPTION,
    /** H9: an epoch whose candidate nobody can follow is given up, and the role given back. */
    UNFOLLOWED_GIVEN_BACK,
    /** H5: whoever is needed follows the promoted candidate before it is sealed. */
    UNSEALED_REJOINED,
    /** H7: a node that was killed in mid-promotion is not waited for. */
    MID_PROMOTION_ABANDONED,
    /** H7: before it starts, a node that was killed in mid-promotion is made a standby again. */
    PROMOTION_UNDONE,
    /** H7: an epoch that was given up before anybody was sent to its candidate does not count. */
    UNFOLLOWED_FORGOTTEN,
    /** I10: a recovery with an open journal is gone on with by whoever decides next. */
    JOURNAL_RESUMED,
    /** I15: a site keeps the writes by the promise of every far node, not of y alone. */
    EVERY_FAR_NODE,
    /** I15: a site keeps the writes by promises, not by its journal alone. */
    KEPT_BY_PROMISE,
    /** I15: the journal says {@code giving} before the baton is written. */
    GIVING_FIRST
}
