package io.pgbaton.monitor.adapter.postgres;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.text.Failures;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.monitor.adapter.Clock;
import io.pgbaton.monitor.domain.ProbeResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Probes one node over a connection that stays open between probes. A probe that times out leaves
 * its query running, and a later probe returns the answer, so a slow server needs no new login. The
 * connection is kept until another one works (docs/design/decisions/0142). Used by a single thread.
 */
public final class NodeObserver implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(NodeObserver.class);

    /**
     * How long a query is unanswered before one login begins beside it, in case the connection is
     * dead or the node's address has changed. A slow node gets twice the time of its last answer.
     */
    private static final Duration LOGIN_AFTER = Duration.ofSeconds(1);

    private final NodeDialer dialer;
    private final NodeAddress address;
    private final Login login;
    private final Limits limits;
    private final Clock clock;
    private final Background background;
    private final Runnable onChange;

    private final List<ProbeAttempt> pending = new ArrayList<>();
    private final BlockingQueue<Ended> ended = new LinkedBlockingQueue<>();
    private volatile @Nullable ProbeConnection kept;
    private volatile boolean probing;
    private Duration loginAfter = LOGIN_AFTER;

    private record Ended(ProbeAttempt attempt, ProbeResult result) {

        boolean isSilent() {
            return result instanceof ProbeResult.Failed failed
                    && failed.outcome() == ProbeOutcome.SILENT;
        }

        boolean isRejectedLogin() {
            return result instanceof ProbeResult.Failed failed
                    && failed.outcome() == ProbeOutcome.REJECTED
                    && attempt.connection() == null;
        }
    }

    /**
     * The timeouts of one attempt.
     *
     * @param statement ends an unanswered statement on a new connection; no older answer is used
     */
    public record Limits(Duration login, Duration statement) {

        /** Returns limits within which any answer arrives that counts as a sign of life. */
        public static Limits of(Duration probeTimeout, Duration silence) {
            Duration login = Collections.max(List.of(Duration.ofSeconds(3), probeTimeout));
            return new Limits(login, Collections.max(List.of(login, silence.multipliedBy(2))));
        }
    }

    /**
     * Creates an observer without connecting.
     *
     * @param onChange called when the connection breaks or a late result arrives between two
     *     probes; must not block
     */
    public NodeObserver(
            NodeDialer dialer,
            NodeAddress address,
            Login login,
            Limits limits,
            Clock clock,
            Background background,
            Runnable onChange) {
        this.dialer = dialer;
        this.address = address;
        this.login = login;
        this.limits = limits;
        this.clock = clock;
        this.background = background;
        this.onChange = onChange;
    }

    /** What a probe does. */
    public enum Kind {
        /** Pings a primary, and reads its state only if its role or configuration has changed. */
        PING,
        /** Reads the node's state. */
        STATE,
        /**
         * Reads the node's state over a new connection, beside any unanswered ones. On those, TCP's
         * retransmission backoff can outlast an outage.
         */
        DECIDING
    }

    /**
     * Probes the node once, or continues to wait for an earlier probe's answer.
     *
     * @param timeout how long to wait for each response of the node, not counting the monitor's own
     *     stalls
     */
    public ProbeResult probe(Duration timeout, Kind kind) {
        probing = true;
        try {
            return await(timeout, kind);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ProbeResult.Failed(
                    ProbeOutcome.SILENT, address + ": the probe was interrupted");
        } finally {
            probing = false;
            ProbeConnection now = kept;
            if (now != null && !now.session().isOpen()) {
                onChange.run();
            }
        }
    }

    private ProbeResult await(Duration timeout, Kind kind) throws InterruptedException {
        long began = clock.awakeNanos();
        ProbeAttempt own = null;
        while (true) {
            if (own == null && ended.isEmpty() && (kind == Kind.DECIDING || isAttemptDue())) {
                own = begin(kind);
            }
            long progress =
                    pending.stream().mapToLong(ProbeAttempt::progressAt).reduce(began, Math::max);
            long left = progress + timeout.toNanos() - clock.awakeNanos();
            Ended next = background.poll(ended, Duration.ofNanos(Math.max(0, left)));
            if (next == null) {
                if (left <= 0) {
                    return new ProbeResult.Failed(
                            ProbeOutcome.SILENT,
                            address + " did not answer within " + timeout.toMillis() + " ms");
                }
            } else if (pending.remove(next.attempt())) {
                if (next.isRejectedLogin()) {
                    // The server may have no connection left to replace the established one.
                    return next.result();
                }
                if (!next.isSilent()) {
                    abandonPending();
                    kept = next.attempt().connection();
                    if (next.result() instanceof ProbeResult.Answered answered) {
                        loginAfter =
                                Collections.max(
                                        List.of(LOGIN_AFTER, answered.latency().multipliedBy(2)));
                    }
                    return next.result();
                }
                // An earlier attempt that has reached its limit does not shorten this probe.
                if (next.attempt() == own) {
                    return next.result();
                }
            }
        }
    }

    private boolean isAttemptDue() {
        long overdue = clock.awakeNanos() - loginAfter.toNanos();
        return pending.stream()
                .allMatch(attempt -> !attempt.needsLogin() && attempt.progressAt() <= overdue);
    }

    private ProbeAttempt begin(Kind kind) {
        Login used = kind == Kind.DECIDING ? login : login.resumable("probe");
        ProbeAttempt attempt =
                new ProbeAttempt(kept, () -> connect(used), clock, limits.statement());
        kept = null;
        pending.add(attempt);
        background.start(() -> run(attempt, kind == Kind.PING));
        return attempt;
    }

    private void run(ProbeAttempt attempt, boolean ping) {
        ProbeResult result;
        try {
            result = attempt.run(ping);
        } catch (RuntimeException e) {
            attempt.abandon();
            result = new ProbeResult.NotProbed("the probe failed with " + Failures.reason(e, LOG));
        }
        Ended end = new Ended(attempt, result);
        boolean awaited = probing;
        ended.add(end);
        if (!awaited && !end.isSilent()) {
            onChange.run();
        }
    }

    private ProbeConnection connect(Login login) throws NodeException {
        ProbeConnection fresh =
                new ProbeConnection(dialer.connect(address, login, limits.login()), clock);
        fresh.session()
                .onClosed(() -> {
                    if (kept == fresh && !probing) {
                        onChange.run();
                    }
                });
        return fresh;
    }

    private void abandonPending() {
        pending.forEach(ProbeAttempt::abandon);
        pending.clear();
    }

    @Override
    public void close() {
        abandonPending();
        ProbeConnection old = kept;
        kept = null;
        if (old != null) {
            old.session().close();
        }
    }
}
