/*
 * Closes two gaps in PostgreSQL's synchronous replication:
 *
 * - A cancel request ends a commit's wait for a standby, and the commit then reports success.
 * - A subscription confirms changes to its publisher that no standby has.
 *
 * See docs/install/commit-guard.md.
 */
#include "postgres.h"

#include <signal.h>

#include "access/xact.h"
#include "access/xlog.h"
#include "fmgr.h"
#include "miscadmin.h"
#include "replication/logicalworker.h"
#include "replication/origin.h"
#include "replication/syncrep.h"
#include "replication/walreceiver.h"
#include "replication/worker_internal.h"
#include "tcop/pquery.h"
#include "tcop/utility.h"
#include "utils/guc.h"

PG_MODULE_MAGIC;

#if PG_VERSION_NUM < 160000
void _PG_init(void);
#endif

/* Cancel requests, statement_timeout and lock_timeout all arrive as SIGINT. */
static sigset_t cancel_signal;
static bool cancel_blocked;

static ProcessUtility_hook_type next_utility;
static walrcv_send_fn next_send;

/* Defers cancel requests. One that has already arrived still raises its error. */
static void block_cancel(void)
{
    sigprocmask(SIG_BLOCK, &cancel_signal, nullptr);
    cancel_blocked = true;
    CHECK_FOR_INTERRUPTS();
}

/* Accepts cancel requests again, and delivers or discards a deferred one. */
static void unblock_cancel(bool discard)
{
    if (!cancel_blocked)
        return;
    if (discard)
        sigtimedwait(&cancel_signal, nullptr, &(struct timespec){});
    sigprocmask(SIG_UNBLOCK, &cancel_signal, nullptr);
    cancel_blocked = false;
}

static void guard_transaction(XactEvent event, [[maybe_unused]] void *argument)
{
    if (event == XACT_EVENT_PRE_COMMIT || event == XACT_EVENT_PRE_PREPARE) {
        /* Any other commit waits for no standby. */
        if (event == XACT_EVENT_PRE_PREPARE || TransactionIdIsValid(GetTopTransactionIdIfAny()))
            block_cancel();
    } else {
        /*
         * A client's finished statement must not be reported as canceled. A procedure, a command
         * with several transactions, or a background worker has more work, which can be canceled.
         */
        unblock_cancel(MyProcPort != nullptr && ActivePortal == nullptr);
    }
}

static bool finishes_prepared_transaction(const Node *statement)
{
    if (!IsA(statement, TransactionStmt))
        return false;
    TransactionStmtKind kind = ((const TransactionStmt *)statement)->kind;
    return kind == TRANS_STMT_COMMIT_PREPARED || kind == TRANS_STMT_ROLLBACK_PREPARED;
}

/* COMMIT PREPARED and ROLLBACK PREPARED wait for a standby, but call no transaction callback. */
static void guard_utility(PlannedStmt *plan, const char *query, bool read_only_tree,
                          ProcessUtilityContext context, ParamListInfo parameters,
                          QueryEnvironment *environment, DestReceiver *receiver,
                          QueryCompletion *completion)
{
    bool waits = finishes_prepared_transaction(plan->utilityStmt);
    if (waits)
        block_cancel();
    /* After an error, the transaction's abort unblocks the signal. */
    next_utility(plan, query, read_only_tree, context, parameters, environment, receiver,
                 completion);
    if (waits)
        unblock_cancel(true);
}

/* Waits until the synchronous standbys have flushed all that this server has flushed. */
static void wait_for_standbys(void)
{
    /* Without this, SyncRepWaitForLSN would follow the subscription's own setting. */
    const char *own_level = GetConfigOption("synchronous_commit", false, false);
    SetConfigOption("synchronous_commit", "on", PGC_BACKEND, PGC_S_OVERRIDE);
    block_cancel();
    HOLD_INTERRUPTS();
    SyncRepWaitForLSN(GetFlushRecPtr(nullptr), false);
    RESUME_INTERRUPTS();
    unblock_cancel(false);
    SetConfigOption("synchronous_commit", own_level, PGC_BACKEND, PGC_S_OVERRIDE);
    /* A termination also ends the wait, and must take effect before anything is confirmed. */
    CHECK_FOR_INTERRUPTS();
}

/*
 * The inactive side of a major upgrade is fenced by a rule that no standby can satisfy. Its
 * standbys are awaited once, before it becomes active.
 */
static bool feeds_inactive_side(void)
{
    return MySubscription != nullptr && (strcmp(MySubscription->name, "pgbaton_upgrade") == 0 ||
                                         strcmp(MySubscription->name, "pgbaton_back") == 0);
}

/* Delays a subscription's feedback, which confirms the commits that this server has flushed. */
static void guard_feedback(WalReceiverConn *connection, const char *message, int length)
{
    static bool origin_flushed;

    if (IsLogicalWorker() && !feeds_inactive_side()) {
        /* A new worker also confirms its predecessor's commits, even if they are not flushed. */
        if (!origin_flushed)
            replorigin_session_get_progress(true);
        origin_flushed = true;
        wait_for_standbys();
    }
    next_send(connection, message, length);
}

void _PG_init(void)
{
    if (!process_shared_preload_libraries_in_progress)
        ereport(ERROR, errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
                errmsg("pgbaton_commit_guard must be loaded via shared_preload_libraries"));

    sigemptyset(&cancel_signal);
    sigaddset(&cancel_signal, SIGINT);
    RegisterXactCallback(guard_transaction, nullptr);

    next_utility = ProcessUtility_hook != nullptr ? ProcessUtility_hook : standard_ProcessUtility;
    ProcessUtility_hook = guard_utility;

    /* Subscriptions reach their publishers through the function table of this library. */
    load_file("libpqwalreceiver", false);
    next_send = WalReceiverFunctions->walrcv_send;
    WalReceiverFunctions->walrcv_send = guard_feedback;
}
