package io.pgbaton.connect.postgres;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Allows one unfinished login for each node and purpose, and keeps it for the next caller if its
 * own caller stops waiting (docs/design/decisions/0143). Thread-safe.
 */
final class LoginSlots {

    private static final Duration MIN_LIFE = Duration.ofSeconds(3);
    private static final Duration MAX_LIFE = Duration.ofSeconds(60);

    /** How long a slot and its login are kept without a caller. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(25);

    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(5);

    private final Vertx vertx;
    private final LongSupplier nanoTime;
    private final Map<Key, Slot> slots = new HashMap<>();
    private boolean sweeping;

    private record Key(NodeAddress address, Login login) {}

    /**
     * @param nanoTime a monotonic clock
     */
    LoginSlots(Vertx vertx, LongSupplier nanoTime) {
        this.vertx = vertx;
        this.nanoTime = nanoTime;
    }

    /** The login to one node for one purpose. Only the caller that holds the slot uses it. */
    final class Slot implements AutoCloseable {
        private final Key key;
        private final Semaphore turn = new Semaphore(1, true);
        private int callers;
        private long lastUsed;
        private @Nullable PendingLogin kept;
        private @Nullable Object keptFor;

        /** The age at which an unfinished login is replaced. */
        private Duration lifetime = MIN_LIFE;

        private Slot(Key key) {
            this.key = key;
        }

        /**
         * Removes and returns the login of an earlier caller, if it is still useful. Otherwise that
         * login is closed.
         *
         * @param parameters what the login depends on besides the slot's key
         */
        @Nullable PendingLogin resume(Object parameters) {
            PendingLogin earlier = kept;
            if (earlier != null && parameters.equals(keptFor) && isUseful(earlier)) {
                kept = null;
                return earlier;
            }
            discard();
            return null;
        }

        private boolean isUseful(PendingLogin login) {
            return login.result().isDone()
                    ? login.isConnected()
                    : login.duration().compareTo(lifetime) < 0;
        }

        /** Closes the login that is kept, if there is one. */
        void discard() {
            if (kept != null) {
                kept.close();
                recordEnd(kept);
                kept = null;
            }
        }

        /** Keeps a login whose caller has stopped waiting. */
        void keep(PendingLogin login, Object parameters) {
            kept = login;
            keptFor = parameters;
        }

        /** Gives the next login twice the time that this one has taken. */
        void recordEnd(PendingLogin login) {
            Duration doubled = login.duration().multipliedBy(2);
            lifetime =
                    Collections.max(List.of(MIN_LIFE, Collections.min(List.of(doubled, MAX_LIFE))));
        }

        /** Releases the slot for the next caller. */
        @Override
        public void close() {
            turn.release();
            leave(this);
        }
    }

    /** Waits until no other caller holds the slot of this node and login, and returns it. */
    Slot acquire(NodeAddress address, Login login, Duration timeout) throws NodeException {
        Slot slot = enter(new Key(address, login));
        try {
            if (slot.turn.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return slot;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        leave(slot);
        throw Failures.ofTimeout(address, timeout);
    }

    private synchronized Slot enter(Key key) {
        Slot slot = slots.computeIfAbsent(key, Slot::new);
        slot.callers++;
        return slot;
    }

    private synchronized void leave(Slot slot) {
        slot.lastUsed = nanoTime.getAsLong();
        if (--slot.callers == 0 && slot.kept == null && slot.lifetime.equals(MIN_LIFE)) {
            slots.remove(slot.key);
        } else if (!sweeping) {
            sweeping = true;
            vertx.setTimer(SWEEP_INTERVAL.toMillis(), _ -> sweep());
        }
    }

    /** Forgets the slots that no caller has used for a while, and closes their logins. */
    private synchronized void sweep() {
        for (Slot slot : List.copyOf(slots.values())) {
            if (slot.callers == 0
                    && nanoTime.getAsLong() - slot.lastUsed > IDLE_TIMEOUT.toNanos()) {
                slots.remove(slot.key);
                slot.discard();
            }
        }
        sweeping = !slots.isEmpty();
        if (sweeping) {
            vertx.setTimer(SWEEP_INTERVAL.toMillis(), _ -> sweep());
        }
    }
}
