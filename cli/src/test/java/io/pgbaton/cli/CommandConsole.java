package io.pgbaton.cli;

import io.pgbaton.check.ClusterCheck;
import io.pgbaton.cli.events.EventFeed;
import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.events.Envelope;
import io.pgbaton.operations.adoption.AdoptionPlan;
import io.pgbaton.operations.apply.AdoptionPreview;
import io.pgbaton.operations.status.MonitorReport;
import io.pgbaton.operations.upgrade.InactiveSideStatus;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs commands against an in-memory store and fake services, and captures their output. */
public final class CommandConsole implements CommandServices {

    public static final Instant NOW = Samples.NOW;

    public final MemoryStore store = new MemoryStore();
    public final Map<String, MonitorReport> monitors = new LinkedHashMap<>();
    public final List<Envelope> events = new ArrayList<>();
    public AdoptionPreview adoption =
            (spec, lost) -> new AdoptionPlan.Refused("not asked", Map.of());
    public Runnable whileWaiting = () -> {};
    public Optional<String> typed = Optional.empty();
    public final List<String> questions = new ArrayList<>();
    public boolean terminal;
    public @Nullable NodeDialer clusterDialer;
    public Function<ClusterCheck.Request, ClusterCheck.Outcome> checked =
            request -> new ClusterCheck.Unseen(Map.of("not asked", List.of("db1")), false);
    public final Map<String, String> environment = new LinkedHashMap<>();
    public InactiveSideStatus sides = new InactiveSideStatus(null, List.of(), List.of());

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private Instant now = NOW;

    /** Runs a command and returns its exit status. */
    public int run(String... args) {
        return Main.commandLine(this, new PrintWriter(out, true), new PrintWriter(err, true), args)
                .execute(args);
    }

    public String out() {
        return out.toString();
    }

    public String err() {
        return err.toString();
    }

    @Override
    public Clock clock() {
        return Clock.fixed(now, ZoneOffset.UTC);
    }

    @Override
    public void sleep(long millis) {
        now = now.plusMillis(millis);
        whileWaiting.run();
    }

    @Override
    public Store store(List<String> endpoints, EtcdAccess access) {
        return store;
    }

    @Override
    public void createEtcdUsers(Store store, List<String> administrators, String cluster) {
        throw new UnsupportedOperationException("the store in memory has no users");
    }

    @Override
    public Map<String, MonitorReport> observations(List<String> addresses, HttpAccess access) {
        Map<String, MonitorReport> reports = new LinkedHashMap<>();
        for (String address : addresses) {
            MonitorReport report = monitors.get(address);
            reports.put(
                    address,
                    report == null ? MonitorReport.unanswered("refuses connections") : report);
        }
        return reports;
    }

    @Override
    public EventFeed events(Brokers brokers) {
        return (topics, since, follow, sink) ->
                events.stream()
                        .filter(e -> !e.time().isBefore(since))
                        .filter(e ->
                                topics.contains(io.pgbaton.events.EventType.of(e.data()).topic()))
                        .forEach(sink);
    }

    @Override
    public Optional<String> prompt(String question) {
        questions.add(question);
        return typed;
    }

    @Override
    public Optional<String> promptSecret(String question) {
        return prompt(question);
    }

    @Override
    public ClusterCheck.Outcome check(ClusterCheck.Request request) {
        return checked.apply(request);
    }

    @Override
    public boolean isInteractive() {
        return terminal;
    }

    @Override
    public InactiveSideStatus queryInactiveSide(ClusterSpec serving, MajorUpgrade upgrade) {
        return sides;
    }

    /** Runs the work with a dialer that refuses every connection. */
    @Override
    public <T> T withDialer(Function<NodeDialer, T> work) {
        return work.apply((address, login, timeout) -> {
            throw new NodeException(
                    NodeException.Kind.REFUSED, null, address + ": Connection refused");
        });
    }

    @Override
    public <T> T withClusterDialer(Function<NodeDialer, T> work) {
        return clusterDialer == null ? withDialer(work) : work.apply(clusterDialer);
    }

    @Override
    public Map<String, String> environment() {
        return environment;
    }

    @Override
    public AdoptionPreview adoption() {
        return adoption;
    }
}
