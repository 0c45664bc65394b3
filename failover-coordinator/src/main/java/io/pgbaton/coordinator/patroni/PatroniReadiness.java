package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.operations.patroni.PatroniFitness;
import io.pgbaton.operations.patroni.PatroniState;
import io.pgbaton.operations.readiness.AllowedDifferences;
import io.pgbaton.operations.readiness.AsynchronousSubscription;
import io.pgbaton.operations.readiness.Headroom;
import io.pgbaton.operations.readiness.HeadroomReader;
import io.pgbaton.operations.readiness.ManagedBy;
import io.pgbaton.operations.readiness.NodeProfile;
import io.pgbaton.operations.readiness.PoolResets;
import io.pgbaton.operations.readiness.ProfileReader;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import io.pgbaton.operations.readiness.RecentUsage;
import io.pgbaton.operations.readiness.ServerSettings;
import io.pgbaton.operations.readiness.SettingsReader;
import io.pgbaton.operations.readiness.StandbyComparison;
import io.pgbaton.operations.readiness.WalRetention;
import io.pgbaton.operations.readiness.WalRetentionReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Raises the alert {@code not-ready} if a failover of a Patroni cluster would fail or cause
 * problems. Checks Patroni's keys in every round, and periodically queries the servers about their
 * configuration files and retained WAL.
 */
final class PatroniReadiness {

    private static final Logger LOG = Logger.getLogger(PatroniReadiness.class);

    /**
     * How long a problem must persist before the alert is raised. A reload, or a pause of Patroni
     * for one command, ends within this time.
     */
    static final Duration MIN_DURATION = Duration.ofSeconds(15);

    private static final Duration INTERVAL = Duration.ofSeconds(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final RecoveryContext context;
    private final PatroniApi api;
    private final Supplier<List<PoolObserved>> pools;
    private final Timers timers;
    private final Alert alert;
    private final RecentUsage usage;
    private volatile List<ReadinessFinding> servers = List.of();

    /**
     * @param nanoTime a monotonic clock
     */
    PatroniReadiness(
            RecoveryContext context,
            PatroniApi api,
            Supplier<List<PoolObserved>> pools,
            LongSupplier nanoTime) {
        this.pools = pools;
        this.context = context;
        this.api = api;
        this.usage = new RecentUsage(context.dialer(), context.spec(), nanoTime);
        this.timers = new Timers(nanoTime);
        this.alert = Alert.ofCluster(context, AlertKind.NOT_READY);
    }

    /**
     * Checks readiness without blocking. Called while the recorded primary is Patroni's leader.
     *
     * @param unread why Patroni's keys can no longer be read, or empty if they can; without them,
     *     the pools would not be rerouted after a failover
     */
    void checkAsync(Topology topology, PatroniState patroni, Optional<String> unread) {
        if (timers.claimIfDue(this, INTERVAL)) {
            Thread.ofVirtual()
                    .name("patroni-readiness")
                    .start(() -> queryMembers(patroni, topology.primary()));
        }
        List<ReadinessFinding> found =
                new ArrayList<>(PatroniFitness.of(context.spec(), topology.primary(), patroni));
        found.addAll(servers);
        found.addAll(PoolResets.findings(context.spec(), pools.get()));
        unread.ifPresent(why -> found.add(ReadinessFinding.unfit(ReadinessFinding.CLUSTER, why)));
        Duration lasts = timers.track(this, found.isEmpty() ? null : true);
        if (found.isEmpty()) {
            alert.clear();
        } else if (lasts.compareTo(MIN_DURATION) >= 0) {
            Readiness readiness = new Readiness(found);
            alert.raise(
                    readiness.isCritical() ? Severity.CRITICAL : Severity.WARNING,
                    String.join("; ", readiness.messages()));
        }
    }

    /**
     * Queries each server and each member's REST API for problems. A server that does not respond
     * is skipped, because other alerts report it.
     */
    private void queryMembers(PatroniState patroni, String primary) {
        Map<String, List<ReadinessFinding>> found = new TreeMap<>();
        Map<String, NodeProfile> profiles = new TreeMap<>();
        ProfileReader reader = new ProfileReader(TIMEOUT);
        ClusterSpec spec = context.spec();
        Login login = Login.readOnly(spec.credentials().monitor(), ControlSession.DATABASE);
        for (ClusterSpec.Node node : spec.nodes()) {
            try (Session session = context.dialer().connect(node.address(), login, TIMEOUT)) {
                ServerSettings settings = new SettingsReader(TIMEOUT).read(session);
                WalRetention wal = new WalRetentionReader(TIMEOUT).read(session);
                Headroom headroom = new HeadroomReader(TIMEOUT).read(session);
                List<ReadinessFinding> own =
                        new ArrayList<>(
                                Readiness.ofServer(spec, node.name(), settings, wal, headroom));
                found.put(node.name(), own);
                if (node.name().equals(primary)) {
                    AsynchronousSubscription.read(session, TIMEOUT)
                            .forEach(one -> own.add(ReadinessFinding.weak(primary, one.message())));
                }
                reader.begin(session);
                profiles.put(node.name(), reader.read(session));
            } catch (NodeException e) {
                LOG.debugf("readiness query failed node=%s cause=%s", node.name(), e.getMessage());
            }
        }
        Map<String, Boolean> answers = new TreeMap<>();
        patroni.members()
                .forEach((name, member) -> answers.put(name, api.isReachable(member.api())));
        List<ReadinessFinding> all =
                new ArrayList<>(PatroniFitness.unresponsiveApiWarnings(answers));
        found.values().forEach(all::addAll);
        all.addAll(
                new StandbyComparison(ManagedBy.PATRONI, spec, AllowedDifferences.of(spec), usage)
                        .of(profiles)
                        .defects());
        servers = List.copyOf(all);
    }
}
