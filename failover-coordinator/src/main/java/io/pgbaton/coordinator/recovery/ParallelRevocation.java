package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.text.Failures;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.StepGuard;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Revokes several standbys in parallel. Waits until all have responded, or until enough are revoked
 * and a short grace period for the rest has passed.
 *
 * <p>{@link #revokeAll(NodeAccess, Collection, Predicate)} performs the whole revocation. A caller
 * with time to spare can run its first two stages in advance: {@link #open} opens the locked
 * sessions and changes nothing, and {@link #prepare} raises the promises (I12) and writes the
 * settings without loading them. Each standby has its own thread, which waits between the stages.
 *
 * <p>Standbys whose replay is delayed or paused are left out, unless the others are not enough
 * (docs/design/failover.md, "Held standbys").
 */
public final class ParallelRevocation implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(ParallelRevocation.class);

    private final Map<String, Standby> revoked = new TreeMap<>();
    private final Map<String, String> failures = new TreeMap<>();
    private final Map<String, Reply.Held> held = new TreeMap<>();
    private final Set<String> pausedOrDelayed = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> preparing = new CompletableFuture<>();
    private final CompletableFuture<Boolean> revoking = new CompletableFuture<>();

    /**
     * The nodes to revoke, each with a future that completes when the node is prepared or has
     * failed.
     */
    private final Map<String, CompletableFuture<Boolean>> asked = new ConcurrentHashMap<>();

    /**
     * Guards the end of the wait, so that every revoked standby is either handed to the caller or
     * has its sessions closed.
     */
    private final ReentrantLock endLock = new ReentrantLock();

    private volatile boolean over;

    private sealed interface Reply {
        record Done(Standby standby) implements Reply {}

        record Failed(String node, String why) implements Reply {}

        record Held(NodeAccess access, String node, String why) implements Reply {}

        record Fatal(RuntimeException cause) implements Reply {}
    }

    /**
     * Revokes these nodes, whether or not their sessions are already open. {@code enough} tests
     * whether the standbys revoked so far suffice.
     */
    void revokeAll(NodeAccess access, Collection<String> nodes, Predicate<Set<String>> enough) {
        open(access, nodes);
        revokeAll(access.timing().settle(), enough);
    }

    /**
     * Starts opening a locked session to each of these nodes, without changing anything on them.
     */
    public void open(NodeAccess access, Collection<String> nodes) {
        for (String node : nodes) {
            if (asked.putIfAbsent(node, new CompletableFuture<>()) == null) {
                Thread.ofVirtual().name("revoke-" + node).start(() -> deliver(access, node, true));
            }
        }
    }

    /**
     * Starts opening a locked session to one more node, after {@code before} has waited for other
     * work on that node to finish.
     */
    void openAfter(Runnable before, NodeAccess access, String node) {
        asked.put(node, new CompletableFuture<>());
        Thread.ofVirtual()
                .name("revoke-" + node)
                .start(() -> {
                    before.run();
                    deliver(access, node, true);
                });
    }

    /**
     * Lets the opened standbys raise their promise and write the revocation's settings to their
     * configuration files. They keep replicating until the revocation loads those settings.
     */
    public void prepare() {
        preparing.complete(true);
    }

    /** Waits until all standbys are prepared, but no longer than {@code settle}. */
    public void awaitPrepared(Duration settle) {
        // A standby that is late finishes writing its settings while clients are paused.
        Poll.within(settle)
                .untilTrue(() -> asked.values().stream().allMatch(CompletableFuture::isDone));
    }

    /**
     * Revokes the standbys whose sessions were opened.
     *
     * @param settle how long to wait for the remaining standbys once enough are revoked
     */
    public void revokeAll(Duration settle, Predicate<Set<String>> enough) {
        preparing.complete(true);
        revoking.complete(true);
        collect(asked.size(), settle, enough);
        if (!enough.test(revoked.keySet())) {
            List<Reply.Held> needed =
                    held.values().stream()
                            .filter(one -> one.access().spec().nodeOrThrow(one.node()).promotable())
                            .toList();
            for (Reply.Held one : needed) {
                held.remove(one.node());
                failures.remove(one.node());
                Thread.ofVirtual()
                        .name("revoke-" + one.node())
                        .start(() -> deliver(one.access(), one.node(), false));
            }
            collect(needed.size(), settle, enough);
        }
        abandonStragglers();
    }

    private void collect(int expected, Duration settle, Predicate<Set<String>> enough) {
        int open = expected;
        long settleBy = Long.MAX_VALUE;
        while (open > 0) {
            Reply reply = next(replies, settleBy);
            if (reply == null) {
                break;
            }
            open--;
            switch (reply) {
                case Reply.Done(Standby standby) -> revoked.put(standby.node(), standby);
                case Reply.Failed(String node, String why) -> failures.put(node, why);
                case Reply.Held one -> {
                    held.put(one.node(), one);
                    failures.put(one.node(), one.why());
                }
                case Reply.Fatal(RuntimeException cause) -> throw cause;
            }
            if (open > 0 && settleBy == Long.MAX_VALUE && enough.test(revoked.keySet())) {
                settleBy = System.nanoTime() + settle.toNanos();
            }
        }
    }

    /**
     * Abandons the revocations that are late. Each stops before its next step, because another
     * session may be working on that node by then.
     */
    private void abandonStragglers() {
        endLock.lock();
        try {
            over = true;
            for (Reply reply : replies) {
                if (reply instanceof Reply.Done(Standby standby)) {
                    standby.close();
                }
            }
        } finally {
            endLock.unlock();
        }
    }

    private void deliver(NodeAccess access, String node, boolean skipHeldStandby) {
        // A late revocation stops when the grace period ends. The session of one that was
        // delivered in time stays usable for arming and repointing.
        AtomicBoolean delivered = new AtomicBoolean();
        NodeAccess wanted = access.whileWanted(() -> delivered.get() || !over);
        try {
            Standby standby = revoke(wanted, node, skipHeldStandby);
            endLock.lock();
            try {
                if (over) {
                    standby.close();
                    return;
                }
                delivered.set(true);
                replies.add(new Reply.Done(standby));
            } finally {
                endLock.unlock();
            }
        } catch (StepGuard.LeadershipLost e) {
            replies.add(new Reply.Fatal(e));
        } catch (ReplayHeld e) {
            replies.add(new Reply.Held(access, node, String.valueOf(e.getMessage())));
        } catch (NodeException | NotRevoked | RuntimeException | Error e) {
            // Report every kind of failure, or the caller would wait forever for this reply.
            replies.add(new Reply.Failed(node, Failures.reason(e, LOG)));
        } finally {
            prepared(node);
        }
    }

    private void prepared(String node) {
        Objects.requireNonNull(asked.get(node)).complete(true);
    }

    private Standby revoke(NodeAccess wanted, String node, boolean skipHeldStandby)
            throws NodeException, NotRevoked {
        Revocation revocation =
                skipHeldStandby ? Revocation.skippingHeldStandby(wanted) : new Revocation(wanted);
        ControlSession control = wanted.openControl(node);
        boolean done = false;
        try {
            Revocation.Files files = revocation.readSettings(control);
            awaitTurn(preparing);
            if (!control.isOpen()) {
                // A repair that was in progress has terminated this session. It has changed
                // nothing yet, so it is safe to open another.
                control.close();
                control = wanted.openControl(node);
                files = revocation.readSettings(control);
            }
            control.raisePromise();
            if (revocation.clearUpstreamInFiles(control, files)) {
                pausedOrDelayed.add(node);
            }
            prepared(node);
            awaitTurn(revoking);
            Standby standby = revocation.reloadAndRevoke(node, control, files);
            done = true;
            return standby;
        } finally {
            if (!done) {
                control.close();
            }
        }
    }

    private static void awaitTurn(CompletableFuture<Boolean> turn) throws NotRevoked {
        if (!turn.join()) {
            throw new NotRevoked("its revocation was canceled");
        }
    }

    private static @Nullable Reply next(BlockingQueue<Reply> replies, long settleBy) {
        try {
            if (settleBy == Long.MAX_VALUE) {
                return replies.take();
            }
            return replies.poll(settleBy - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StepGuard.LeadershipLost("interrupted while revoking");
        }
    }

    /** Returns the revoked standbys, by name. */
    public Map<String, Standby> revoked() {
        return revoked;
    }

    /** Returns the reason for each standby whose revocation failed or was skipped. */
    public Map<String, String> failureReasons() {
        return failures;
    }

    /** Returns the standbys that were not revoked because their replay is delayed or paused. */
    Set<String> held() {
        return held.keySet();
    }

    /** Returns the prepared standbys whose replay is paused or delayed. */
    public Set<String> pausedOrDelayed() {
        return Set.copyOf(pausedOrDelayed);
    }

    @Override
    public void close() {
        abandonStragglers();
        // Release the threads that are still waiting for their next stage.
        preparing.complete(false);
        revoking.complete(false);
        revoked.values().forEach(Standby::close);
    }
}
