package io.pgbaton.cli;

import io.pgbaton.check.ClusterCheck;
import io.pgbaton.cli.events.EventFeed;
import io.pgbaton.cli.events.KafkaFeed;
import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.etcd.EtcdAccounts;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.connect.etcd.EtcdTimings;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.postgres.LibpqDialer;
import io.pgbaton.operations.adapter.GatewayAccount;
import io.pgbaton.operations.apply.AdoptionPreview;
import io.pgbaton.operations.status.MonitorClient;
import io.pgbaton.operations.status.MonitorReport;
import io.pgbaton.operations.upgrade.InactiveSideStatus;
import java.io.Console;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The production implementation of {@link CommandServices}. */
final class LiveServices implements CommandServices {

    /**
     * Longer etcd timeouts than the services use, because this process has just started and has yet
     * to load its classes.
     */
    private static final EtcdTimings ETCD_TIMINGS =
            new EtcdTimings(
                    Duration.ofSeconds(3),
                    Duration.ofMillis(700),
                    Duration.ofSeconds(8),
                    Duration.ofMillis(50),
                    Duration.ofMillis(2_500),
                    Duration.ofMillis(500),
                    Duration.ofSeconds(10));

    @Override
    public Clock clock() {
        return Clock.systemUTC();
    }

    @Override
    public Store store(List<String> endpoints, EtcdAccess access) {
        return EtcdStore.connect(endpoints, access, ETCD_TIMINGS);
    }

    @Override
    public void createEtcdUsers(Store store, List<String> administrators, String cluster) {
        EtcdAccounts accounts = ((EtcdStore) store).accounts();
        administrators.forEach(accounts::ensureAdministrator);
        GatewayAccount.ensure(accounts);
        GatewayAccount.allow(accounts, cluster);
        accounts.enableAuthentication();
    }

    @Override
    public Map<String, MonitorReport> observations(List<String> addresses, HttpAccess access) {
        try (MonitorClient monitors = new MonitorClient(access)) {
            return monitors.fetch(addresses);
        }
    }

    @Override
    public EventFeed events(Brokers brokers) {
        return new KafkaFeed(brokers);
    }

    @Override
    public Optional<String> prompt(String question) {
        return console().map(console -> console.readLine("%s", question)).map(String::strip);
    }

    @Override
    public Optional<String> promptSecret(String question) {
        return console().map(console -> console.readPassword("%s", question)).map(String::new);
    }

    @Override
    public ClusterCheck.Outcome check(ClusterCheck.Request request) {
        return ClusterCheck.run(new LibpqDialer(), request, clock().instant());
    }

    @Override
    public boolean isInteractive() {
        return console().isPresent();
    }

    private static Optional<Console> console() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal);
    }

    @Override
    public InactiveSideStatus queryInactiveSide(ClusterSpec serving, MajorUpgrade upgrade) {
        return NodeQueries.queryInactiveSide(serving, upgrade);
    }

    @Override
    public <T> T withDialer(Function<NodeDialer, T> work) {
        return work.apply(new LibpqDialer());
    }

    @Override
    public <T> T withClusterDialer(Function<NodeDialer, T> work) {
        return NodeQueries.ask(work);
    }

    @Override
    public Map<String, String> environment() {
        return System.getenv();
    }

    @Override
    public AdoptionPreview adoption() {
        return NodeQueries::previewAdoption;
    }
}
