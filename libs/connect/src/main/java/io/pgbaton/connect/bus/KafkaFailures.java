package io.pgbaton.connect.bus;

import io.pgbaton.cluster.tls.CertificateFlaw;
import org.apache.kafka.common.KafkaException;

/** Turns exceptions of the Kafka clients into readable messages. */
public final class KafkaFailures {

    private KafkaFailures() {}

    /**
     * Returns the most useful message for a Kafka client's exception. For a bad certificate or
     * setting this is the underlying cause, because the client itself reports only that the
     * handshake failed or that it could not be constructed.
     */
    public static String of(Exception failure) {
        String flaw = CertificateFlaw.describe(failure);
        if (flaw != null) {
            return "the broker " + flaw;
        }
        Throwable reported = failure;
        while (reported.getClass() == KafkaException.class && reported.getCause() != null) {
            reported = reported.getCause();
        }
        return String.valueOf(reported.getMessage());
    }
}
