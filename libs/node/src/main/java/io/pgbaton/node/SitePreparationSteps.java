package io.pgbaton.node;

import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.rejoin.Preparation;
import io.pgbaton.operations.rejoin.SitePreparation;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Performs the additional steps of {@code node prepare} in a cluster with two sites: queries the
 * other nodes, and counts the WAL that the other site lacks.
 */
final class SitePreparationSteps {
    /**
     * Queries a server's start time and promise, both of which the replication role may read. A
     * promise is loaded before its node is promoted.
     */
    private static final String START_AND_PROMISE_QUERY =
            "select extract(epoch from pg_postmaster_start_time())::text, coalesce(current_setting('"
                    + Promise.SETTING
                    + "', true), '')";

    private final DataDirectory directory;
    private final PostgresTools tools;

    private final Map<List<ClusterSpec.Node>, Map<String, SitePreparation.NodeReport>> answers =
            new HashMap<>();

    /** The state of the data directory when first read, cached because a rewind changes it. */
    private SitePreparation.@Nullable Data data;

    SitePreparationSteps(DataDirectory directory, PostgresTools tools) {
        this.directory = directory;
        this.tools = tools;
    }

    /** Adjusts the action for the node, based on its own data and on the other nodes' responses. */
    Preparation amend(SitePreparation sites, Preparation usual, Preparation.Node own) {
        return sites.of(
                usual,
                own,
                data(),
                nodes -> answers.computeIfAbsent(nodes, all -> ask(all, sites.spec())));
    }

    /**
     * Repeats the planning until it needs no further query of other nodes, so that the plan is
     * based on etcd's state after the queries. They take seconds if nodes do not respond, and
     * another node may be promoted in that time.
     *
     * @param planning reads etcd and {@linkplain #amend amends} the resulting plan
     */
    <T> T planAfterQueries(Supplier<T> planning) {
        answers.clear();
        while (true) {
            int asked = answers.size();
            T plan = planning.get();
            if (answers.size() == asked) {
                return plan;
            }
        }
    }

    private SitePreparation.Data data() {
        if (data == null) {
            Path dir = directory.wasInterrupted() ? directory.paths().work() : directory.data();
            data =
                    new SitePreparation.Data(
                            new WalDirectory(dir.resolve("pg_wal")).timeline().orElse(0),
                            directory.isStandby()
                                    && tools.tryReadControlFile(dir)
                                            .filter(file ->
                                                    file.state().equals("shut down in recovery"))
                                            .isPresent());
        }
        return data;
    }

    private Map<String, SitePreparation.NodeReport> ask(
            List<ClusterSpec.Node> nodes, ClusterSpec spec) {
        Map<String, SitePreparation.NodeReport> reports = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ClusterSpec.Node other : nodes) {
                threads.execute(() ->
                        tools.select(START_AND_PROMISE_QUERY, other, spec)
                                .map(row -> row.strip().split("\\|", -1))
                                .ifPresent(row ->
                                        reports.put(
                                                other.name(),
                                                new SitePreparation.NodeReport(
                                                        row[0], Promise.parse(row[1])))));
            }
        }
        return reports;
    }

    /**
     * Counts the WAL in the moved-aside data directory past the point at which the other site
     * diverged from it.
     */
    Optional<Rejoin.Lost> countLostWal(SiteRecord.BranchPoint left) {
        Fork fork = left.fork();
        return data().timeline() == fork.timeline()
                ? tools.countLostWal(
                        new WalDirectory(directory.paths().work().resolve("pg_wal")),
                        fork.timeline(),
                        fork.lsn())
                : Optional.empty();
    }
}
