package io.pgbaton.coordinator.adapter;

import io.pgbaton.cluster.time.Wait;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reads observations from Kafka for as long as a vantage cannot be polled directly, for example
 * because a firewall blocks connections to the monitors.
 */
public final class KafkaFallback implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(KafkaFallback.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /**
     * The number of consecutive checks that must agree before the Kafka consumer is started or
     * stopped.
     */
    static final int TIMEOUT = 3;

    private final BooleanSupplier needed;
    private final Supplier<AutoCloseable> opener;
    private final Thread thread;
    private @Nullable AutoCloseable open;
    private int changes;

    /**
     * Starts checking periodically whether the fallback is needed.
     *
     * @param opener starts the Kafka consumer; closing its result stops the consumer
     */
    public static KafkaFallback start(BooleanSupplier needed, Supplier<AutoCloseable> opener) {
        KafkaFallback fallback = new KafkaFallback(needed, opener);
        fallback.thread.start();
        return fallback;
    }

    KafkaFallback(BooleanSupplier needed, Supplier<AutoCloseable> opener) {
        this.needed = needed;
        this.opener = opener;
        this.thread = Thread.ofVirtual().name("fallback").unstarted(this::run);
    }

    private void run() {
        Wait.repeat(INTERVAL, this::startOrStopConsumer);
        end();
    }

    /** Starts or stops the Kafka consumer as needed. Called once a second. */
    void startOrStopConsumer() {
        boolean wanted = needed.getAsBoolean();
        changes = wanted == (open != null) ? 0 : changes + 1;
        if (changes < TIMEOUT) {
            return;
        }
        changes = 0;
        if (wanted) {
            LOG.info("a health-monitor is unreachable over HTTP; reading observations from Kafka");
            open = opener.get();
        } else {
            end();
        }
    }

    private void end() {
        AutoCloseable last = open;
        open = null;
        if (last != null) {
            try {
                last.close();
            } catch (Exception e) {
                LOG.debugf(e, "failed to close the Kafka consumer");
            }
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
