package io.pgbaton.operator.cluster;

import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.status.StatusReader;
import io.pgbaton.operator.adapter.EtcdUsers;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Installation;
import io.pgbaton.operator.pki.Authority;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * The connections and settings that all clusters share.
 *
 * @param authority returns the current certificate authority
 */
public record ControlPlane(
        Installation installation,
        KubernetesObjects objects,
        Store store,
        EtcdUsers users,
        StatusReader.Monitors monitors,
        Supplier<Authority> authority,
        InstantSource clock) {}
