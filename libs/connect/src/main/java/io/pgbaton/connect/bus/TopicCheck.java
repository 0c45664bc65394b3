package io.pgbaton.connect.bus;

import io.pgbaton.cluster.access.Brokers;
import java.time.Duration;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@link Topics} repeatedly, and keeps its client while Kafka responds. A new client
 * costs two TLS handshakes. Not thread-safe.
 */
public final class TopicCheck implements AutoCloseable {

    private final Brokers brokers;
    private final Topics topics;
    private @Nullable Admin admin;

    public TopicCheck(Brokers brokers) {
        this(brokers, new Topics(brokers));
    }

    TopicCheck(Brokers brokers, Topics topics) {
        this.brokers = brokers;
        this.topics = topics;
    }

    /** Creates missing topics and sets missing retention settings. May take several seconds. */
    public Topics.State run() {
        if (!KafkaSettings.mayExist(brokers)) {
            close();
            return new Topics.State.Unreachable(
                    "kafka.bootstrap.servers is not set, and no broker listens on "
                            + brokers.bootstrap());
        }
        boolean reused = admin != null;
        try {
            if (admin == null) {
                admin = Admin.create(KafkaSettings.admin(brokers));
            }
            return topics.ensure(admin);
        } catch (KafkaException e) {
            close();
            // The old client may have had outdated addresses or certificates.
            return reused ? run() : new Topics.State.Unreachable(KafkaFailures.of(e));
        }
    }

    /** Closes the client. A later check opens a new one. */
    @Override
    public void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
    }
}
