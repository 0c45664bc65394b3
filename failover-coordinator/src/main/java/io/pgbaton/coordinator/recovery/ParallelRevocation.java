package io.pgbaton.coordinator.recovery;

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
import org.jspecify.annotations.Nullable;

/**
 * Revokes many standbys at once and waits for as few as it must: until all have answered, or until
 * those that have are enough and a short settling time has passed.
 *
 * <p>{@link #gather(NodeAccess, Collection, Predicate)} does all of it. Who has time before may
 * take its two beginnings first, each standby on a thread of its own that waits in between: {@link
 * #open}, a locked session, which changes nothing; and {@link #prepare}, which promises (I12) and
 * writes what is to be loaded.
 *
 * <p>Held standbys are left out, unless the others are not enough (docs/failover.md, "Held
 * standbys").
 */
final class ParallelRevocation implements AutoCloseable {

    private final Map<String, Standby> revoked = new TreeMap<>();
    private final Map<String, String> against = new TreeMap<>();
    private final Map<String, Reply.Held> held = new TreeMap<>();
    private final Set<String> pausedOrDelayed = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> preparing = new CompletableFuture<>();
    private final CompletableFuture<Boolean> revoking = new CompletableFuture<>();

    /** Each node that was asked, and whether it is prepared, or never will be. */
    private final Map<String, CompletableFuture<Boolean>> asked = new ConcurrentHashMap<>();

    /** Whoever has answered is either counted, or closed. */
    private final ReentrantLock ending = new ReentrantLock();

    private volatile boolean over;

    private sealed interface Reply {
        record Done(Standby standby) implements Reply {}

        record Failed(String node, String why) implements Reply {}

        record Held(NodeAccess access, String node, String why) implements Reply {}

        record Fatal(RuntimeException cause) implements Reply {}
    }

    /**
     * Revokes these, opened before or not; {@code enough} says whether what is there so far
     * suffices.
     */
    void gather(NodeAccess access, Collection<String> nodes, Predicate<Set<String>> enough) {
        open(access, nodes);
        gather(access.timing().settle(), enough);
    }

    /** Begins to open a locked session to each of these, and no more than that. */
    void open(NodeAccess access, Collection<String> nodes) {
        for (String node : nodes) {
            if (asked.putIfAbsent(node, new CompletableFuture<>()) == null) {
                Thread.ofVirtual().name("revoke-" + node).start(() -> deliver(access, node, true));
            }
        }
    }

    /** Begins to open a locked session to one more node, which somebody else works on before. */
    void openAfter(Runnable before, NodeAccess access, String node) {
        asked.put(node, new CompletableFuture<>());
        Thread.ofVirtual()
                .name("revoke-" + node)
                .start(
                        () -> {
                            before.run();
                            deliver(access, node, true);
                        });
    }

    /**
     * Has those that were opened promise, and write into their files what they are to load when
     * they are revoked; until then they go on as they were.
     */
    void prepare() {
        preparing.complete(true);
    }

    /** Waits until they have; for stragglers no longer than that. */
    void awaitPrepared(Duration settle) {
        // Whoever is late writes while clients wait.
        Poll.within(settle)
                .untilSo(() -> asked.values().stream().allMatch(CompletableFuture::isDone));
    }

    /**
     * Revokes those that were opened.
     *
     * @param settle how long stragglers are waited for
     */
    void gather(Duration settle, Predicate<Set<String>> enough) {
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
                against.remove(one.node());
                Thread.ofVirtual()
                        .name("revoke-" + one.node())
                        .start(() -> deliver(one.access(), one.node(), false));
            }
            collect(needed.size(), settle, enough);
        }
        stragglers();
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
                case Reply.Failed(String node, String why) -> against.put(node, why);
                case Reply.Held one -> {
                    held.put(one.node(), one);
                    against.put(one.node(), one.why());
                }
                case Reply.Fatal(RuntimeException cause) -> throw cause;
            }
            if (open > 0 && settleBy == Long.MAX_VALUE && enough.test(revoked.keySet())) {
                settleBy = System.nanoTime() + settle.toNanos();
            }
        }
    }

    /** Whoever is late stops at its next step: another session may be at that node by then. */
    private void stragglers() {
        ending.lock();
        try {
            over = true;
            for (Reply reply : replies) {
                if (reply instanceof Reply.Done(Standby standby)) {
                    standby.close();
                }
            }
        } finally {
            ending.unlock();
        }
    }

    private void deliver(NodeAccess access, String node, boolean spareHeld) {
        // Late steps stop at the settle; one that was delivered in time goes on through arm and
        // repoint.
        AtomicBoolean delivered = new AtomicBoolean();
        NodeAccess wanted = access.whileWanted(() -> delivered.get() || !over);
        try {
            Standby standby = revoke(wanted, node, spareHeld);
            ending.lock();
            try {
                if (over) {
                    standby.close();
                    return;
                }
                delivered.set(true);
                replies.add(new Reply.Done(standby));
            } finally {
                ending.unlock();
            }
        } catch (StepGuard.LeadershipLost e) {
            replies.add(new Reply.Fatal(e));
        } catch (ReplayHeld e) {
            replies.add(new Reply.Held(access, node, String.valueOf(e.getMessage())));
        } catch (NodeException | NotRevoked | RuntimeException | Error e) {
            // Whatever it was: a reply that never comes would be waited for.
            replies.add(new Reply.Failed(node, String.valueOf(e.getMessage())));
        } finally {
            prepared(node);
        }
    }

    private void prepared(String node) {
        Objects.requireNonNull(asked.get(node)).complete(true);
    }

    private Standby revoke(NodeAccess wanted, String node, boolean spareHeld)
            throws NodeException, NotRevoked {
        Revocation revocation = spareHeld ? Revocation.sparingHeld(wanted) : new Revocation(wanted);
        ControlSession control = wanted.control(node);
        boolean done = false;
        try {
            Revocation.Files files = revocation.look(control);
            awaitTurn(preparing);
            if (!control.isOpen()) {
                // A repair that was under way has ended it. Nothing was changed in it yet.
                control.close();
                control = wanted.control(node);
                files = revocation.look(control);
            }
            control.raisePromise();
            if (revocation.write(control, files)) {
                pausedOrDelayed.add(node);
            }
            prepared(node);
            awaitTurn(revoking);
            Standby standby = revocation.written(node, control, files);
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
            throw new NotRevoked("is not asked for any more");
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

    /** The revoked, by name. */
    Map<String, Standby> revoked() {
        return revoked;
    }

    /** Why the others are not. */
    Map<String, String> against() {
        return against;
    }

    /** Those of the others that were left out because their replay is held. */
    Set<String> held() {
        return held.keySet();
    }

    /** The prepared standbys whose replay is paused or delayed. */
    Set<String> pausedOrDelayed() {
        return Set.copyOf(pausedOrDelayed);
    }

    @Override
    public void close() {
        stragglers();
        // Whoever waits still goes home.
        preparing.complete(false);
        revoking.complete(false);
        revoked.values().forEach(Standby::close);
    }
}
