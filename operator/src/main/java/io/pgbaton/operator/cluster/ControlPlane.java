package io.pgbaton.operator.cluster;

import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.status.MonitorClient;
import io.pgbaton.operator.adapter.ClusterChanges;
import io.pgbaton.operator.adapter.EtcdUsers;
import io.pgbaton.operator.adapter.HostWatch;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.authority.AuthorityKeeper;
import io.pgbaton.operator.objects.Installation;
import java.time.InstantSource;

/** The connections and settings that all clusters share. */
public record ControlPlane(
        Installation installation,
        KubernetesObjects objects,
        Store store,
        EtcdUsers users,
        MonitorClient monitors,
        ClusterChanges changes,
        HostWatch hosts,
        AuthorityKeeper authority,
        InstantSource clock) {}
