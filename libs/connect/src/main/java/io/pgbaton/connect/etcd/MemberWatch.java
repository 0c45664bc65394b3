package io.pgbaton.connect.etcd;

import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.pgbaton.connect.retry.Backoff;
import java.time.Duration;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The stream of an {@link EtcdWatch} on one member. A stream that ends is reopened with backoff,
 * and at once when the member recovers.
 */
final class MemberWatch {

    private static final Logger LOG = Logger.getLogger(MemberWatch.class);

    private final EtcdMember member;
    private final EtcdWatch watch;
    private final Backoff reopens = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(8));
    private @Nullable Stream current;

    MemberWatch(EtcdMember member, EtcdWatch watch) {
        this.member = member;
        this.watch = watch;
    }

    synchronized void open() {
        if (watch.closed()) {
            return;
        }
        Stream stream = new Stream();
        current = stream;
        member.watchStub()
                .watch(stream)
                .onNext(EtcdRequests.watch(watch.prefix(), watch.nextRevision()));
    }

    synchronized void close() {
        if (current != null) {
            current.cancel();
        }
    }

    private synchronized void ended(Stream stream, String reason) {
        if (stream != current || watch.closed()) {
            return;
        }
        current = null;
        LOG.debugf(
                "etcd watch stream ended member=%s prefix=%s reason=%s",
                member, watch.prefix(), reason);
        Thread.startVirtualThread(watch::watchAllMembers);
        var _ =
                member.whenRecovered(reopens.next())
                        .thenRunAsync(this::open, Thread::startVirtualThread);
    }

    private final class Stream implements ClientResponseObserver<WatchRequest, WatchResponse> {

        private final long askedAt = System.nanoTime();
        private volatile @Nullable ClientCallStreamObserver<WatchRequest> requests;

        @Override
        public void beforeStart(ClientCallStreamObserver<WatchRequest> requestStream) {
            requests = requestStream;
        }

        @Override
        public void onNext(WatchResponse response) {
            watch.enqueueResponse(response);
            if (response.getCanceled()) {
                cancel();
                member.onWatchCanceled(response.getCancelReason(), askedAt);
                ended(this, response.getCancelReason());
            } else {
                reopens.reset();
            }
        }

        @Override
        public void onError(Throwable t) {
            ended(this, Status.fromThrowable(t).toString());
        }

        @Override
        public void onCompleted() {
            ended(this, "completed");
        }

        void cancel() {
            ClientCallStreamObserver<WatchRequest> stream = requests;
            if (stream != null) {
                stream.cancel("closed", null);
            }
        }
    }
}
