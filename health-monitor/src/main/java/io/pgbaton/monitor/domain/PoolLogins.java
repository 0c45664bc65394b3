package io.pgbaton.monitor.domain;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of this vantage's test logins through a pool.
 *
 * @param run the run of consecutive logins with the latest outcome, or null if there is no current
 *     result
 * @param ownOnly whether the failure is specific to the monitor's role, so that clients may still
 *     be able to log in
 * @param detail the reason why the latest login failed
 * @param worked whether any test login has succeeded so far
 */
public record PoolLogins(
        @Nullable OutcomeRun run, boolean ownOnly, @Nullable String detail, boolean worked) {

    /** The state before the first test login. */
    public static final PoolLogins NONE = new PoolLogins(null, false, null, false);

    /**
     * Returns whether the next test login is due. The pause after a failure is half of the time for
     * which logins have failed, because a missing pg_hba.conf line may never be added, and each
     * attempt costs two TLS handshakes.
     *
     * @param longest the pause after a success, and the longest pause after a failure
     */
    public boolean isDue(Duration longest, long nanos) {
        if (run == null) {
            return true;
        }
        long pause =
                run.outcome() == ProbeOutcome.ANSWERED
                        ? longest.toNanos()
                        : Math.min(longest.toNanos(), run.age().toNanos() / 2);
        return nanos - run.lastNanos() >= pause;
    }

    /** Returns the state while test logins are suspended. */
    public PoolLogins interrupted() {
        return new PoolLogins(null, false, null, worked);
    }

    /**
     * Returns the state after one more test login.
     *
     * @param user the role that logged in
     * @param failure the login's failure, or null if a server responded
     */
    public PoolLogins after(String user, @Nullable NodeException failure, Instant at, long nanos) {
        if (failure == null) {
            return new PoolLogins(
                    OutcomeRun.after(run, ProbeOutcome.ANSWERED, at, nanos), false, null, true);
        }
        return switch (ProbeResult.of(failure)) {
            case ProbeResult.Failed failed ->
                    new PoolLogins(
                            OutcomeRun.after(run, failed.outcome(), at, nanos),
                            concerns(user, failure),
                            failed.detail(),
                            worked);
            case ProbeResult.NotProbed not -> new PoolLogins(null, true, not.problem(), worked);
            case ProbeResult.Answered _, ProbeResult.Unchanged _ -> this;
        };
    }

    /**
     * Returns whether a failure is specific to the given role. The message is checked too, because
     * PgBouncer often forwards the server's error without its SQLSTATE.
     */
    private static boolean concerns(String user, NodeException failure) {
        String state = String.valueOf(failure.sqlState());
        String message = String.valueOf(failure.getMessage());
        return state.startsWith("28")
                || state.equals("42501")
                || message.contains('"' + user + '"')
                || message.contains("permission denied")
                || message.contains("SASL authentication failed")
                || message.contains("no such user");
    }

    /**
     * Returns a pool's observation with the login results added. If the monitor's own role has
     * never been able to log in, its failure proves nothing about clients, and only a remark is
     * added.
     */
    public PoolObserved addTo(PoolObserved seen, String user) {
        if (!seen.reachable() || !seen.paused().isEmpty() || seen.logins() != null) {
            return seen;
        }
        if (run != null && (worked || !ownOnly)) {
            return seen.with(
                    new PoolObserved.Logins(run.outcome(), ownOnly, run.age().toMillis(), detail));
        }
        if (detail == null) {
            return seen;
        }
        List<String> remarks = new ArrayList<>(seen.remarks() == null ? List.of() : seen.remarks());
        remarks.add(
                "it is unknown whether new clients can log in, because the test login as %s fails: %s"
                        .formatted(user, detail));
        return seen.with(remarks);
    }
}
