package io.pgbaton.gateway;

import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.etcd.EtcdStore;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.InstantSource;

/** Provides the connection to etcd and the clock, which tests replace. */
@Singleton
class ExternalServices {

    @Produces
    @Singleton
    Store store(GatewayConfig config) {
        return EtcdStore.connect(config.etcd().endpoints(), EtcdAccess.of(config.etcd()));
    }

    @Produces
    @Singleton
    InstantSource clock() {
        return InstantSource.system();
    }
}
