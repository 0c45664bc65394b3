package io.pgbaton.operator.cluster;

import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.status.MonitorClient;
import io.pgbaton.operator.adapter.ClusterChanges;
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
        MonitorClient monitors,
        ClusterChanges changes,
        Supplier<Authority> authority,
        InstantSource clock) {}
