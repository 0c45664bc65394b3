package io.pgbaton.operator.pki;

import java.util.List;

/**
 * The names in a certificate.
 *
 * @param commonName identifies a client to etcd and Kafka
 */
public record Subject(String commonName, List<String> hosts) {

    /** etcd accepts only clients whose certificate has this host name. */
    public static final String ETCD_CLIENT = "etcd-client";
}
