package io.pgbaton.pools.adapter.pgpool;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Node;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.pcp.DetachInfo;
import io.pgbaton.connect.pcp.KnownBackends;
import io.pgbaton.connect.pcp.Pcp;
import io.pgbaton.connect.pcp.PcpFailure;
import io.pgbaton.connect.pcp.PgpoolSettings;
import io.pgbaton.pools.domain.PgpoolBackend;
import io.pgbaton.pools.domain.ReachedNode;
import io.pgbaton.pools.domain.Target;
import io.pgbaton.pools.reconcile.ConsoleFailure;
import io.pgbaton.pools.reconcile.Pgpool;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Controls a pgpool-II through PCP. Each command uses a new PCP session, because pgpool closes all
 * PCP sessions one second after a command.
 */
public final class PcpPgpool implements Pgpool {

    private static final Logger LOG = Logger.getLogger(PcpPgpool.class);

    /**
     * The time limit for a PCP session. pgpool acknowledges commands immediately, so most of it is
     * a margin for a busy machine.
     */
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(2);

    private final NodeAddress pcp;
    private final Role user;
    private final SessionThroughPgpool sessions;
    private final List<Node> nodes;
    private final Function<String, Set<String>> addresses;
    private final Set<String> loggedAdvice = new HashSet<>();
    private boolean premature;
    private boolean watchdog;
    private boolean onlyThePrimary;

    /**
     * Creates a client without connecting.
     *
     * @param pcp the address at which PCP listens
     * @param user a user from pcp.conf
     * @param nodes the cluster's nodes
     * @param addresses returns the numeric addresses of a host, or an empty set if the name does
     *     not resolve
     */
    public PcpPgpool(
            NodeAddress pcp,
            Role user,
            SessionThroughPgpool sessions,
            List<Node> nodes,
            Function<String, Set<String>> addresses) {
        this.pcp = pcp;
        this.user = user;
        this.sessions = sessions;
        this.nodes = List.copyOf(nodes);
        this.addresses = addresses;
    }

    @Override
    public ReachedNode reached(Target target) throws ConsoleFailure {
        return sessions.reached(target);
    }

    @Override
    public Optional<Boolean> verifyPrimary(Target target) {
        return sessions.verifyPrimary(target);
    }

    @Override
    public List<PgpoolBackend> backends() throws ConsoleFailure {
        PgpoolSettings settings = ask(Pcp::settings);
        for (String advice : settings.advice()) {
            if (loggedAdvice.add(advice)) {
                LOG.warnf(
                        "pgpool.conf has a setting that should be changed pcp=%s advice=%s",
                        pcp, advice);
            }
        }
        Optional<String> obstacle = settings.unmanageableReason();
        if (obstacle.isPresent()) {
            throw new ConsoleFailure(pcp + " cannot be managed: " + obstacle.get(), null);
        }
        premature = settings.detachesWithoutHealthCheck();
        watchdog = settings.watchdog();
        onlyThePrimary = settings.usesOnlyThePrimary();
        return known(settings);
    }

    @Override
    public boolean writesTo(Target target) throws ConsoleFailure {
        return ask(pcp -> {
            for (PgpoolBackend backend : known(pcp.settings())) {
                if (backend.node().equals(target.node()) && pcp.usesAsPrimary(backend.id())) {
                    return true;
                }
            }
            return false;
        });
    }

    @Override
    public Set<String> standbysOf(Target target) throws ConsoleFailure {
        return sessions.standbysOf(target);
    }

    @Override
    public Set<String> manuallyDetached(List<PgpoolBackend> backends, Set<String> well)
            throws ConsoleFailure {
        Map<Integer, DetachInfo> departures =
                ask(pcp ->
                        pcp.detachments(
                                backends.stream().map(PgpoolBackend::id).toList(), premature));
        return backends.stream()
                .filter(b -> takenOut(departures.get(b.id()), well.contains(b.node())))
                .map(PgpoolBackend::node)
                .collect(Collectors.toSet());
    }

    private static boolean takenOut(@Nullable DetachInfo detachInfo, boolean healthy) {
        return detachInfo != null && detachInfo.isManual(healthy);
    }

    @Override
    public boolean isWatchdogStandby() throws ConsoleFailure {
        return watchdog && ask(Pcp::isWatchdogStandby);
    }

    @Override
    public boolean usesOnlyThePrimary() {
        return onlyThePrimary;
    }

    @Override
    public void attach(int backend) throws ConsoleFailure {
        ask(pcp -> {
            pcp.attach(backend);
            return backend;
        });
    }

    @Override
    public void detach(int backend) throws ConsoleFailure {
        ask(pcp -> {
            pcp.detach(backend);
            return backend;
        });
    }

    /**
     * Uses one PCP session. pgpool pauses for a second once its queue of commands is empty, which
     * it would be by the time that a second session has logged in.
     */
    @Override
    public void replace(List<Integer> detach, int attach) throws ConsoleFailure {
        ask(pcp -> {
            for (int backend : detach) {
                pcp.detach(backend);
            }
            pcp.attach(attach);
            return attach;
        });
    }

    @Override
    public void setPrimary(int backend) throws ConsoleFailure {
        ask(pcp -> {
            pcp.setPrimary(backend);
            return backend;
        });
    }

    private List<PgpoolBackend> known(PgpoolSettings settings) {
        KnownBackends known = new KnownBackends(nodes, settings.backends(), pcp.host(), addresses);
        return known.backends().stream()
                .flatMap(b ->
                        known.node(b).stream()
                                .map(n -> new PgpoolBackend(b.id(), n.name(), b.attached())))
                .toList();
    }

    private <T> T ask(Question<T> question) throws ConsoleFailure {
        try (Pcp talk = Pcp.open(pcp, user, SESSION_TIMEOUT)) {
            return question.put(talk);
        } catch (PcpFailure e) {
            throw new ConsoleFailure(String.valueOf(e.getMessage()), e);
        }
    }

    /** The requests to run in one PCP session. */
    @FunctionalInterface
    private interface Question<T> {
        T put(Pcp pcp) throws PcpFailure;
    }
}
