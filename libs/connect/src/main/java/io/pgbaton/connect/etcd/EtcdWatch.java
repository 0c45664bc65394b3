package io.pgbaton.connect.etcd;

import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchResponse;
import io.pgbaton.cluster.store.Store.KeyChange;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * An etcd watch that runs on several members at once. Each revision is delivered from the member
 * that reports it first, and duplicates from other members are discarded. A member that dies,
 * freezes or lags therefore causes no delay.
 *
 * <p>The watch starts on the nearest members, just enough that every quorum includes one of them:
 * two of three. Once one of their streams has ended, it runs on all members. Unnecessary duplicates
 * would take CPU time away from a failover.
 *
 * <p>Discarding is safe because each stream reports its revisions in order and without gaps, and
 * all changes of a revision in one response (see etcd's server/mvcc/watchable_store.go;
 * fragmentation is off). Every revision up to the last delivered one has therefore been delivered.
 */
final class EtcdWatch implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(EtcdWatch.class);

    private final String prefix;
    private final Consumer<List<KeyChange>> onChange;
    private final Runnable onReset;
    private final List<MemberWatch> streams;
    private final int initialStreams;
    private boolean disturbed;
    private final BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
    private final Thread dispatcher;
    private volatile long next;
    private volatile boolean closed;

    EtcdWatch(
            EtcdMembers members,
            String prefix,
            long fromRevision,
            Consumer<List<KeyChange>> onChange,
            Runnable onReset) {
        this.prefix = prefix;
        this.next = fromRevision;
        this.onChange = onChange;
        this.onReset = onReset;
        this.streams = members.byRoundTrip().stream().map(m -> new MemberWatch(m, this)).toList();
        this.initialStreams = (streams.size() + 1) / 2;
        this.dispatcher = Thread.ofVirtual().name("etcd-watch " + prefix).unstarted(this::dispatch);
    }

    void start() {
        dispatcher.start();
        streams.subList(0, initialStreams).forEach(MemberWatch::open);
    }

    /** Extends the watch to all members. Called when one of its streams has ended. */
    void watchAllMembers() {
        synchronized (streams) {
            if (disturbed) {
                return;
            }
            disturbed = true;
        }
        streams.subList(initialStreams, streams.size()).forEach(MemberWatch::open);
    }

    String prefix() {
        return prefix;
    }

    /** Returns the first revision that has not been delivered yet. */
    long nextRevision() {
        return next;
    }

    boolean closed() {
        return closed;
    }

    /** Queues a response for delivery. Each stream calls this on its own thread, in order. */
    void enqueueResponse(WatchResponse response) {
        responses.add(response);
    }

    @Override
    public void close() {
        closed = true;
        streams.forEach(MemberWatch::close);
        dispatcher.interrupt();
    }

    private void dispatch() {
        while (!closed) {
            try {
                deliver(responses.take());
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                LOG.errorf(e, "etcd watch handler failed prefix=%s", prefix);
            }
        }
    }

    private void deliver(WatchResponse response) {
        if (response.getCompactRevision() > next) {
            LOG.warnf(
                    "etcd watch missed compacted revisions, reloading the keys prefix=%s revision=%d compacted=%d",
                    prefix, next, response.getCompactRevision());
            next = response.getCompactRevision();
            onReset.run();
            return;
        }
        if (response.getCreated() && response.getHeader().getRevision() < next - 1) {
            // The member either lags or has lost data. The consumer finds out which when it lists
            // the keys again.
            LOG.infof(
                    "etcd watch opened on a member with an older revision, reloading the keys prefix=%s revision=%d member=%d",
                    prefix, next, response.getHeader().getRevision());
            onReset.run();
            return;
        }
        long last = next - 1;
        SortedMap<Long, List<KeyChange>> transactions =
                response.getEventsList().stream()
                        .map(EtcdWatch::change)
                        .collect(
                                Collectors.groupingBy(
                                        KeyChange::modRevision, TreeMap::new, Collectors.toList()));
        for (List<KeyChange> transaction : transactions.tailMap(next).values()) {
            if (!closed) {
                last = transaction.getFirst().modRevision();
                notifyListener(transaction);
            }
        }
        if (response.getEventsCount() == 0 && !response.getCreated() && !response.getCanceled()) {
            last = Math.max(last, response.getHeader().getRevision());
        }
        next = Math.max(next, last + 1);
    }

    private static KeyChange change(Event event) {
        boolean gone = event.getType() == Event.EventType.DELETE;
        return new KeyChange(
                event.getKv().getKey().toStringUtf8(),
                gone ? null : event.getKv().getValue().toStringUtf8(),
                event.getKv().getCreateRevision(),
                event.getKv().getModRevision());
    }

    private void notifyListener(List<KeyChange> transaction) {
        try {
            onChange.accept(transaction);
        } catch (RuntimeException e) {
            LOG.errorf(e, "etcd watch handler failed key=%s", transaction.getFirst().path());
        }
    }
}
