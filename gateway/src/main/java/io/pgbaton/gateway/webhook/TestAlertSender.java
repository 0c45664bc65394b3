package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.gateway.domain.Message;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.operations.receivers.ReceiverKeys;
import io.pgbaton.operations.receivers.Sample;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Sends the test alerts that {@code pgbaton receivers test} requests, and stores each result in
 * etcd.
 */
final class TestAlertSender {

    private static final Logger LOG = Logger.getLogger(TestAlertSender.class);

    private final Store store;
    private final EtcdMirror mirror;
    private final LeaderGuard leaderGuard;
    private final Post post;
    private final InstantSource clock;
    private final Set<String> begun = new HashSet<>();

    TestAlertSender(
            Store store,
            EtcdMirror mirror,
            LeaderGuard leaderGuard,
            Post post,
            InstantSource clock) {
        this.store = store;
        this.mirror = mirror;
        this.leaderGuard = leaderGuard;
        this.post = post;
        this.clock = clock;
    }

    /** Sends each pending test alert, on its own thread. */
    void sendPending() {
        for (Store.RawEntry entry :
                mirror.entriesWithPrefix(ReceiverKeys.testNotificationsPrefix())) {
            Versioned<Sample> sample = mirror.view().read(entry, Sample.class);
            String name = entry.path().substring(ReceiverKeys.testNotificationsPrefix().length());
            ReceiverSpec receiver = StoredAlertConfig.receivers(mirror).get(name);
            boolean waits =
                    sample.value().answered() == null
                            && clock.instant()
                                    .isBefore(sample.value().asked().plus(Sample.TIMEOUT));
            if (waits && receiver != null && begun.add(sample.value().id())) {
                Thread.ofVirtual().name("sample " + name).start(() -> send(receiver, sample));
            }
        }
    }

    private void send(ReceiverSpec receiver, Versioned<Sample> sample) {
        @Nullable String problem =
                switch (post.send(receiver, message(receiver, sample.value()))) {
                    case Post.Answer.Accepted a -> null;
                    case Post.Answer.Refused refused -> refused.why();
                    case Post.Answer.Failed failed -> failed.why();
                };
        LOG.infof("test alert sent receiver=%s trouble=%s", receiver.name(), problem);
        Sample tried = sample.value().tried(clock.instant(), problem);
        try {
            store.commit(
                    leaderGuard,
                    List.of(
                            Change.replace(
                                    ReceiverKeys.testNotification(receiver.name()),
                                    sample,
                                    tried)));
        } catch (StoreUnavailable e) {
            LOG.debugf("cannot store the test alert's result in etcd reason=%s", e.getMessage());
        }
    }

    private static Message message(ReceiverSpec receiver, Sample sample) {
        String cluster = receiver.clusters().isEmpty() ? "pgbaton" : receiver.clusters().getFirst();
        return new Message(
                cluster + "/" + Message.SAMPLE + "/" + receiver.name(),
                new FiringAlert(
                        receiver.name(),
                        Message.SAMPLE,
                        Severity.WARNING,
                        "test alert from pgbaton, requested by %s: nothing is wrong; close it manually"
                                .formatted(sample.author()),
                        "operate/monitoring.md#being-told-of-alerts",
                        sample.asked()),
                false);
    }
}
