package io.pgbaton.pools;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Pool;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.Addresses;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.pools.adapter.console.PgBouncerConsole;
import io.pgbaton.pools.adapter.file.DiskFragment;
import io.pgbaton.pools.adapter.pgpool.PcpPgpool;
import io.pgbaton.pools.adapter.pgpool.SessionThroughPgpool;
import io.pgbaton.pools.adapter.store.StoredClaim;
import io.pgbaton.pools.adapter.store.StoredMaintenance;
import io.pgbaton.pools.reconcile.ManualChanges;
import io.pgbaton.pools.reconcile.PoolAccess;
import io.pgbaton.pools.reconcile.PoolIdentity;
import java.util.Objects;

/**
 * Creates the adapters through which a pool is accessed, according to its type.
 *
 * @param onLost called when the connection to an admin console is lost; must not block
 */
record PoolAccessFactory(NodeDialer dialer, Store store, PoolsConfig config, Runnable onLost) {

    private static final String NAME = "pgbaton-configurator";

    PoolAccess of(PoolIdentity identity) {
        Pool pool = identity.spec();
        Role user = Objects.requireNonNull(pool.credentials());
        NodeAddress admin = new NodeAddress(pool.name(), pool.host(), pool.adminPort());
        ManualChanges maintenance =
                new StoredMaintenance(
                        store, Key.byHand(identity.cluster(), pool.name()), config.instance());
        return switch (pool.type()) {
            case PGBOUNCER -> pgbouncer(pool, admin, user, maintenance);
            case PGPOOL -> pgpool(identity, admin, user, maintenance);
        };
    }

    private PoolAccess pgbouncer(
            Pool pool, NodeAddress admin, Role user, ManualChanges maintenance) {
        Login login = new Login(user, "pgbouncer", NAME, false);
        return new PoolAccess.OfPgBouncer(
                new PgBouncerConsole(admin, login, dialer, config.pause().bound(), onLost),
                new DiskFragment(Objects.requireNonNull(pool.fragment()), config.instance()),
                new Addresses(),
                maintenance);
    }

    private PoolAccess pgpool(
            PoolIdentity identity, NodeAddress admin, Role user, ManualChanges maintenance) {
        Pool pool = identity.spec();
        Role reader = Objects.requireNonNull(identity.reader());
        SessionThroughPgpool sessions =
                new SessionThroughPgpool(
                        dialer,
                        new NodeAddress(pool.name(), pool.host(), pool.port()),
                        new Login(reader, pool.databases().getFirst(), NAME, false));
        return new PoolAccess.OfPgpool(
                new PcpPgpool(admin, user, sessions, identity.nodes(), new Addresses()),
                new StoredClaim(
                        store, Key.poolClaim(identity.cluster(), pool.name()), config.instance()),
                maintenance);
    }
}
