package io.pgbaton.connect.etcd;

import io.grpc.MethodDescriptor;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.time.Wait;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the members of one etcd cluster. The member that responded most recently is
 * tried first, and failing members are tried last.
 */
final class EtcdMembers {

    /**
     * The divisor that turns the time for which a member has been failing into the delay before its
     * next retry.
     */
    private static final int BACKOFF_DIVISOR = 20;

    private static final int MAX_PAUSE = 10;

    private final List<EtcdMember> members;
    private final EtcdTimings timings;
    private volatile EtcdMember preferred;

    EtcdMembers(List<EtcdMember> members, EtcdTimings timings) {
        this.members = List.copyOf(members);
        this.timings = timings;
        this.preferred = members.get(ThreadLocalRandom.current().nextInt(members.size()));
    }

    List<EtcdMember> all() {
        return members;
    }

    /**
     * Makes a member the first one to be tried. The leader is preferred because it commits a
     * transaction without forwarding it to another member.
     */
    void prefer(EtcdMember member) {
        preferred = member;
    }

    /**
     * Returns the total time allowed for a request, including retries. The time grows while etcd or
     * this process is slow.
     */
    Duration budget() {
        return timings.budget().plus(latencyAllowance());
    }

    /** Returns the extra time to allow for the recent latency of the preferred member. */
    Duration latencyAllowance() {
        return inOrder().getFirst().quorumLatency().multipliedBy(2);
    }

    /**
     * Returns the members with the healthy ones first, each group sorted by its shortest round-trip
     * time.
     */
    List<EtcdMember> byRoundTrip() {
        return inOrder().stream()
                .sorted(
                        Comparator.<EtcdMember, Boolean>comparing(m -> m.failure() != null)
                                .thenComparing(EtcdMember::roundTrip))
                .toList();
    }

    /**
     * Returns the members in the order in which to try them: the preferred one if it is healthy,
     * then the other healthy ones, then the failing ones.
     */
    List<EtcdMember> inOrder() {
        List<EtcdMember> order = new ArrayList<>(members.size());
        EtcdMember first = preferred;
        members.stream().filter(m -> m == first && m.failure() == null).forEach(order::add);
        members.stream().filter(m -> m != first && m.failure() == null).forEach(order::add);
        members.stream().filter(m -> !order.contains(m)).forEach(order::add);
        return order;
    }

    /**
     * Sends an idempotent request with hedging. The request goes to one member, then also to the
     * next after the hedge delay or a failure, and so on until one responds.
     *
     * @throws StoreUnavailable if no member responds within the time budget, or all members deny
     *     access to this client
     * @throws CallFailed if etcd rejects the request in a way that a retry cannot fix
     */
    <A> A callHedged(
            String what, Duration budget, Function<EtcdMember, CompletableFuture<A>> call) {
        long end = System.nanoTime() + budget.toNanos();
        BlockingQueue<Outcome<A>> outcomes = new LinkedBlockingQueue<>();
        Deque<Turn> turns = new ArrayDeque<>();
        inOrder().forEach(member -> turns.add(new Turn(member, System.nanoTime())));
        long nextLaunch = System.nanoTime();
        CallFailed last = null;
        Set<EtcdMember> refusing = new HashSet<>();
        while (true) {
            long now = System.nanoTime();
            if (now - end >= 0 || refusing.size() == members.size()) {
                throw CallFailed.toStoreException(
                        what + ": no response from etcd within " + budget.toMillis() + " ms", last);
            }
            Turn turn = turns.peekFirst();
            if (turn != null && now - nextLaunch >= 0 && now - turn.notBefore >= 0) {
                EtcdMember member = turns.removeFirst().member;
                nextLaunch = now + timings.hedge().plus(member.quorumLatency()).toNanos();
                member.attempt(call)
                        .whenComplete((a, t) -> outcomes.add(new Outcome<>(member, a, t)));
                turn = turns.peekFirst();
            }
            long wait = end - now;
            if (turn != null) {
                wait = Math.min(wait, Math.max(nextLaunch - now, turn.notBefore - now));
            }
            Outcome<A> outcome = poll(what, outcomes, wait);
            if (outcome == null) {
                continue;
            }
            if (outcome.answer != null) {
                preferred = outcome.member;
                return outcome.answer;
            }
            CallFailed failed = outcome.failure();
            if (failed.isPermanent()) {
                throw failed;
            }
            if (failed.accessDenial() != null) {
                refusing.add(outcome.member);
            }
            last = failed.accessDenial() != null || refusing.isEmpty() ? failed : last;
            nextLaunch = System.nanoTime();
            Duration pause = retryDelay(outcome.member.failingFor());
            turns.addLast(new Turn(outcome.member, nextLaunch + pause.toNanos()));
        }
    }

    /**
     * Sends a request that must not be applied twice. The members are tried in order, and the next
     * one only if the previous attempt certainly changed nothing.
     *
     * @throws StoreUnavailable if the request may have been applied, or no member accepted it
     *     within the time budget
     * @throws CallFailed if etcd rejects the request in a way that a retry cannot fix
     */
    <A> A callAtMostOnce(String what, Function<EtcdMember, CompletableFuture<A>> call) {
        long end = System.nanoTime() + budget().toNanos();
        while (true) {
            CallFailed last = null;
            for (EtcdMember member : inOrder()) {
                try {
                    A answer = member.attempt(call).get(budget().toMillis(), TimeUnit.MILLISECONDS);
                    preferred = member;
                    return answer;
                } catch (ExecutionException e) {
                    last = unwrap(e);
                } catch (InterruptedException e) {
                    throw interrupted(what, e);
                } catch (TimeoutException e) {
                    throw new StoreUnavailable(
                            what
                                    + ": etcd did not confirm the transaction, which may have been applied",
                            e);
                }
                if (last.isPermanent()) {
                    throw last;
                }
                if (!last.surelyNotApplied()) {
                    throw new StoreUnavailable(
                            what
                                    + ": etcd did not confirm the transaction, which may have been applied",
                            last);
                }
            }
            if (System.nanoTime() - end >= 0) {
                throw CallFailed.toStoreException(
                        what + ": no etcd member accepted the request", last);
            }
            retryDelay(what);
        }
    }

    /**
     * Sends a request to the given member only, without retries.
     *
     * @throws StoreUnavailable if the member does not respond or rejects the request
     */
    <Q, A> A callMember(EtcdMember member, String what, MethodDescriptor<Q, A> method, Q request) {
        try {
            return member.call(method, request).get(budget().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw CallFailed.toStoreException(what, unwrap(e));
        } catch (InterruptedException e) {
            throw interrupted(what, e);
        } catch (TimeoutException e) {
            throw new StoreUnavailable(what, e);
        }
    }

    void close() {
        members.forEach(EtcdMember::close);
    }

    /**
     * Returns the delay before a failed member is retried, which grows with the time for which it
     * has been failing. A leader election takes about a second, and retries should add no delay to
     * that. But during a lasting loss of quorum every process retries at once, on machines whose
     * primaries are still serving clients.
     */
    Duration retryDelay(Duration failingFor) {
        Duration pause = failingFor.dividedBy(BACKOFF_DIVISOR);
        Duration longest = timings.pause().multipliedBy(MAX_PAUSE);
        if (pause.compareTo(timings.pause()) < 0) {
            return timings.pause();
        }
        return pause.compareTo(longest) > 0 ? longest : pause;
    }

    private void retryDelay(String what) {
        try {
            Wait.sleepOrThrow(timings.pause());
        } catch (InterruptedException e) {
            throw interrupted(what, e);
        }
    }

    private static <A> @Nullable Outcome<A> poll(
            String what, BlockingQueue<Outcome<A>> outcomes, long nanos) {
        try {
            return outcomes.poll(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw interrupted(what, e);
        }
    }

    private static StoreUnavailable interrupted(String what, InterruptedException e) {
        Thread.currentThread().interrupt();
        return new StoreUnavailable(what + ": interrupted", e);
    }

    private static CallFailed unwrap(Throwable thrown) {
        Throwable t = thrown;
        while (t instanceof CompletionException || t instanceof ExecutionException) {
            t = t.getCause();
        }
        if (t instanceof CallFailed failed) {
            return failed;
        }
        throw new IllegalStateException("unexpected failure of an etcd call", t);
    }

    /**
     * A member that is waiting to be tried, with the earliest time for the attempt on the monotonic
     * clock.
     */
    private record Turn(EtcdMember member, long notBefore) {}

    private record Outcome<A>(EtcdMember member, @Nullable A answer, @Nullable Throwable thrown) {
        CallFailed failure() {
            if (thrown == null) {
                throw new IllegalStateException(
                        member + " returned neither a response nor an error");
            }
            return unwrap(thrown);
        }
    }
}
