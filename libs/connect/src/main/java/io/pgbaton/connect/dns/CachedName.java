package io.pgbaton.connect.dns;

import io.pgbaton.connect.retry.Backoff;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of one host name. Lookups run in the background. Once one has succeeded, no caller
 * waits again: its answer is used until a later lookup succeeds. Thread-safe.
 */
final class CachedName {
    /** The lookup interval for a name that is in use, short enough to notice a new address soon. */
    static final Duration REFRESH_IN_USE = Duration.ofSeconds(5);

    static final Duration REFRESH_IDLE = Duration.ofSeconds(30);

    /**
     * The time after which a DNS lookup counts as unanswered and the fallback addresses are used.
     */
    static final Duration TIMEOUT = Duration.ofMillis(500);

    /**
     * The maximum number of concurrent lookups of one name. The system resolver waits 5 s for a
     * lost packet. A parallel lookup has another source port, and may reach another DNS server
     * behind the same address.
     */
    private static final int MAX_PARALLEL = 4;

    /** Resolves a name as the operating system does. May block for many seconds. */
    @FunctionalInterface
    interface Lookup {
        List<InetAddress> addresses(String name) throws UnknownHostException;
    }

    private final String name;
    private final Lookup lookup;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private final List<CompletableFuture<List<InetAddress>>> waiting = new ArrayList<>();

    private Consumer<List<InetAddress>> onChange = _ -> {};
    private List<InetAddress> resolved = List.of();
    private List<InetAddress> fallback = List.of();
    private @Nullable UnknownHostException failure;
    private int running;
    private boolean started;
    private final Backoff retries = new Backoff(TIMEOUT, REFRESH_IN_USE);
    private Duration refreshAfter = REFRESH_IN_USE;
    private long busySince;
    private long lastStart;
    private long lastEnd;

    /**
     * Creates an empty cache entry for a host name.
     *
     * @param executor runs each lookup on its own thread
     * @param nanoTime a monotonic clock
     */
    CachedName(String name, Lookup lookup, Executor executor, LongSupplier nanoTime) {
        this.name = name;
        this.lookup = lookup;
        this.executor = executor;
        this.nanoTime = nanoTime;
    }

    /** Returns at least one address, or fails with an {@link UnknownHostException}. */
    synchronized CompletableFuture<List<InetAddress>> addresses() {
        refreshInUse();
        CompletableFuture<List<InetAddress>> answer = new CompletableFuture<>();
        if (!complete(answer)) {
            waiting.add(answer);
        }
        return answer;
    }

    /** Returns the addresses that are known now; empty if there are none. */
    synchronized List<InetAddress> cachedAddresses() {
        refreshInUse();
        return usable();
    }

    /** Returns whether the latest lookup succeeded, and no later one is overdue. */
    synchronized boolean resolves() {
        return !resolved.isEmpty() && failure == null && !overdue();
    }

    /** Sets the addresses to use if no lookup has ever succeeded and DNS does not answer. */
    synchronized void fallBackTo(List<InetAddress> addresses) {
        fallback = List.copyOf(addresses);
    }

    /** Registers a listener that receives the current addresses and each later change. */
    synchronized void onChange(Consumer<List<InetAddress>> listener) {
        onChange = listener;
        List<InetAddress> current = resolved;
        if (!current.isEmpty()) {
            executor.execute(() -> listener.accept(current));
        }
    }

    /** Starts the lookups that are due, and releases callers that have waited long enough. */
    synchronized void maintain() {
        waiting.removeIf(this::complete);
        if (!waiting.isEmpty() && running < MAX_PARALLEL && elapsed(lastStart, TIMEOUT)) {
            start();
        }
        refreshIfOlderThan(REFRESH_IDLE);
    }

    private void refreshInUse() {
        refreshIfOlderThan(refreshAfter);
    }

    private void refreshIfOlderThan(Duration age) {
        if (running == 0 && (!started || elapsed(lastEnd, age))) {
            start();
        }
    }

    private void start() {
        lastStart = nanoTime.getAsLong();
        if (running++ == 0) {
            busySince = lastStart;
        }
        started = true;
        executor.execute(this::run);
    }

    private void run() {
        try {
            succeeded(lookup.addresses(name));
        } catch (UnknownHostException e) {
            failed(e);
        } catch (RuntimeException e) {
            failed(new UnknownHostException(name + ": " + e));
        }
    }

    private void succeeded(List<InetAddress> addresses) {
        List<InetAddress> before;
        boolean recovered;
        Consumer<List<InetAddress>> listener;
        synchronized (this) {
            before = resolved;
            recovered = failure != null;
            listener = onChange;
            resolved = List.copyOf(addresses);
            failure = null;
            retries.reset();
            refreshAfter = REFRESH_IN_USE;
            ended();
        }
        boolean changed = !Set.copyOf(before).equals(Set.copyOf(addresses));
        if (changed) {
            listener.accept(addresses);
        }
        if (!before.isEmpty() && (changed || recovered)) {
            log().infof("host name resolved name=%s addresses=%s", name, text(addresses));
        }
    }

    private void failed(UnknownHostException cause) {
        boolean first;
        List<InetAddress> used;
        synchronized (this) {
            first = failure == null;
            failure = cause;
            refreshAfter = retries.next();
            ended();
            used = usable();
        }
        if (first && !used.isEmpty()) {
            log().warnf(
                            "DNS lookup failed, using the last known address name=%s addresses=%s cause=%s",
                            name, text(used), cause.getMessage());
        }
    }

    private void ended() {
        running--;
        lastEnd = nanoTime.getAsLong();
        waiting.removeIf(this::complete);
    }

    /** Completes a caller's future, unless the caller has to wait for a running lookup. */
    private boolean complete(CompletableFuture<List<InetAddress>> answer) {
        List<InetAddress> addresses = usable();
        if (!addresses.isEmpty()) {
            answer.complete(addresses);
        } else if (failure != null && (running == 0 || lastEnd - busySince > 0)) {
            answer.completeExceptionally(failure);
        }
        return answer.isDone();
    }

    private List<InetAddress> usable() {
        if (!resolved.isEmpty()) {
            return resolved;
        }
        boolean unanswered = failure == null ? overdue() : !doesNotExist(failure);
        return unanswered ? fallback : List.of();
    }

    /**
     * Returns whether DNS reported that the name does not exist. Java exposes getaddrinfo's
     * EAI_NONAME only as text, so this matches the messages of glibc and musl.
     */
    private static boolean doesNotExist(UnknownHostException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.endsWith("not known") || message.endsWith("does not resolve");
    }

    private boolean overdue() {
        return running > 0 && elapsed(busySince, TIMEOUT);
    }

    private boolean elapsed(long since, Duration time) {
        return nanoTime.getAsLong() - since >= time.toNanos();
    }

    private static List<String> text(List<InetAddress> addresses) {
        return addresses.stream().map(InetAddress::getHostAddress).toList();
    }

    /**
     * Returns the logger. A static field cannot be used, because the logging system resolves this
     * host's name while it initializes.
     */
    private static Logger log() {
        return Logger.getLogger(CachedName.class);
    }
}
