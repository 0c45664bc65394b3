package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.operations.receivers.Delivery;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Records which notifications each receiver has accepted, so that none is repeated or omitted. */
interface DeliveryLog {

    /** Returns the alerts as last delivered to a receiver, by the alert's path. */
    Map<String, FiringAlert> of(String receiver) throws InterruptedException;

    /** Records that a receiver accepted an alert or, if {@code alert} is null, its resolution. */
    void recordDelivered(String receiver, String path, @Nullable FiringAlert alert)
            throws InterruptedException;

    /** Records a receiver's delivery status. */
    void recordStatus(String receiver, Delivery delivery) throws InterruptedException;
}
