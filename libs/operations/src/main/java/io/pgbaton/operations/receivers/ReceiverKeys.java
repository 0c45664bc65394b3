package io.pgbaton.operations.receivers;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.StoredSpec;

/** The etcd keys of alert receivers, all below {@code /pgbaton/v1/receivers/}. */
public final class ReceiverKeys {

    /** The prefix of all these keys. */
    public static final String ROOT = Key.ROOT + "receivers/";

    private ReceiverKeys() {}

    /** Returns the key prefix of all declared receivers. */
    public static String declaredPrefix() {
        return ROOT + "declared/";
    }

    /** Returns the key of a receiver's file, as it was applied. */
    public static Key<StoredSpec> declared(String receiver) {
        return new Key<>(declaredPrefix() + receiver, StoredSpec.class);
    }

    /**
     * Returns the key prefix of the alerts that were sent to any receiver and whose resolution has
     * not been sent yet.
     */
    public static String sentAlertsPrefix() {
        return ROOT + "told/";
    }

    /**
     * Returns the key prefix of the alerts that were sent to one receiver and whose resolution has
     * not been sent yet.
     */
    public static String sentAlertsPrefix(String receiver) {
        return sentAlertsPrefix() + receiver + "/";
    }

    /**
     * Returns the key of an alert as it was last sent to a receiver. The key is deleted once the
     * resolution has been sent.
     *
     * @param alert the alert's own path below {@link Key#alertsPrefix()}
     */
    public static Key<FiringAlert> sentAlert(String receiver, String alert) {
        return new Key<>(sentAlertsPrefix(receiver) + alert, FiringAlert.class);
    }

    /** Returns the key prefix of all receivers' delivery statuses. */
    public static String deliveriesPrefix() {
        return ROOT + "deliveries/";
    }

    /**
     * Returns the key of a receiver's delivery status, which does not exist before its first
     * notification.
     */
    public static Key<Delivery> delivery(String receiver) {
        return new Key<>(deliveriesPrefix() + receiver, Delivery.class);
    }

    /** Returns the key prefix of the test notifications that operators have requested. */
    public static String testNotificationsPrefix() {
        return ROOT + "samples/";
    }

    /**
     * Returns the key of a receiver's latest test notification, which exists until the requester
     * has read the result.
     */
    public static Key<Sample> testNotification(String receiver) {
        return new Key<>(testNotificationsPrefix() + receiver, Sample.class);
    }

    /** Returns the leased key of the gateway that currently sends the notifications. */
    public static Key<Member> sender() {
        return new Key<>(ROOT + "office", Member.class);
    }
}
