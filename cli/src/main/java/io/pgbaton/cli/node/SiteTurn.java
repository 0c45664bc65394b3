package io.pgbaton.cli.node;

import io.pgbaton.cli.Trouble;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.SiteRecord;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.rejoin.Preparation;
import io.pgbaton.operations.rejoin.SitePreparation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What {@code node prepare} has to find out, and to keep, where the cluster has two sites. */
final class SiteTurn {
    /** The replication role may read both. A promise is loaded before its node is promoted. */
    private static final String WORD =
            "select extract(epoch from pg_postmaster_start_time())::text, coalesce(current_setting('"
                    + Promise.SETTING
                    + "', true), '')";

    private final String node;
    private final DataDirectory directory;
    private final Binaries binaries;
    private final Consumer<String> tell;

    private final Map<List<ClusterSpec.Node>, Map<String, SitePreparation.Word>> answers =
            new HashMap<>();

    /** As it was found: a rewind changes it. */
    private SitePreparation.@Nullable Data data;

    SiteTurn(String node, DataDirectory directory, Binaries binaries, Consumer<String> tell) {
        this.node = node;
        this.directory = directory;
        this.binaries = binaries;
        this.tell = tell;
    }

    /** What is to be done with the node, by this and by what the other nodes say. */
    Preparation amend(SitePreparation sites, Preparation usual, Preparation.Node own) {
        return sites.of(
                usual,
                own,
                data(),
                nodes -> answers.computeIfAbsent(nodes, all -> ask(all, sites.spec())));
    }

    /**
     * Plans by what the store says after other nodes were asked: that takes seconds where they are
     * silent, and another node may have been promoted meanwhile.
     *
     * @param planning reads the store, and {@linkplain #amend amends} what it finds
     */
    <T> T afterAsking(Supplier<T> planning) {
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
            Path folder = directory.halfDone() ? directory.work() : directory.data();
            data =
                    new SitePreparation.Data(
                            new WalFolder(folder.resolve("pg_wal")).timeline().orElse(0),
                            directory.standby()
                                    && binaries.readable(folder)
                                            .filter(
                                                    file ->
                                                            file.state()
                                                                    .equals(
                                                                            "shut down in recovery"))
                                            .isPresent());
        }
        return data;
    }

    private Map<String, SitePreparation.Word> ask(List<ClusterSpec.Node> nodes, ClusterSpec spec) {
        Map<String, SitePreparation.Word> words = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ClusterSpec.Node other : nodes) {
                threads.execute(
                        () ->
                                binaries.select(WORD, other, spec)
                                        .map(row -> row.strip().split("\\|", -1))
                                        .ifPresent(
                                                row ->
                                                        words.put(
                                                                other.name(),
                                                                new SitePreparation.Word(
                                                                        row[0],
                                                                        Promise.parse(row[1])))));
            }
        }
        return words;
    }

    /**
     * What the data that were taken away have past the point where the other site left their line.
     */
    Optional<Rejoin.Lost> lost(SiteRecord.Left left) {
        Fork fork = left.fork();
        return data().timeline() == fork.timeline()
                ? binaries.lost(
                        new WalFolder(directory.work().resolve("pg_wal")),
                        fork.timeline(),
                        fork.lsn())
                : Optional.empty();
    }

    /**
     * Copies the data that were taken away where they may have commits that clients were told of,
     * and nobody else has. An earlier run's copy stays.
     *
     * @param lost what they have; null: not known
     * @param discard whether a person does without the copy
     * @return where it is; empty: none was needed
     * @throws Trouble where it cannot be made
     */
    Optional<Path> keep(SiteRecord.Left left, Rejoin.@Nullable Lost lost, boolean discard) {
        Path kept = directory.keptOf(left.epoch());
        if (Files.exists(kept)) {
            return Optional.of(kept);
        }
        if (discard
                || data().timeline() == 0
                || (lost == null ? !left.forced() : lost.transactions() == 0)) {
            return Optional.empty();
        }
        tell.accept(
                "has commits that the other site may lack, and keeps a copy of its data in "
                        + kept);
        Path copy = directory.copy();
        try {
            if (binaries.copy(directory.work(), copy)) {
                Files.move(copy, kept, StandardCopyOption.ATOMIC_MOVE);
                return Optional.of(kept);
            }
        } catch (IOException e) {
            tell.accept("cannot rename " + copy + ": " + e.getMessage());
        }
        DataDirectory.delete(copy);
        throw new Trouble(
                "%s may have commits that nobody else has, and no copy could be made in %s; make room there, or save %s elsewhere and run this again with --discard"
                        .formatted(node, kept, directory.work()));
    }
}
