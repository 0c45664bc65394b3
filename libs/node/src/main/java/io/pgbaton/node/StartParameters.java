package io.pgbaton.node;

import io.pgbaton.cluster.domain.ManagedParameters;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.cluster.store.Json;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The last step before a server starts, which keeps parameters from preventing the start, or from
 * pausing the replay of a standby (docs/operate/parameters.md).
 */
final class StartParameters {

    private final DataDirectory directory;
    private final PostgresTools tools;
    private final Consumer<String> log;
    private final AutoConf conf;
    private ManagedParameters record;

    /**
     * @param log receives progress messages
     */
    StartParameters(DataDirectory directory, PostgresTools tools, Consumer<String> log) {
        this.directory = directory;
        this.tools = tools;
        this.log = log;
        this.conf = DataFiles.readAutoConf(directory.data());
        this.record =
                Json.readOr(
                        conf.get(ManagedParameters.SETTING),
                        ManagedParameters.class,
                        ManagedParameters.NONE);
    }

    /**
     * Adjusts postgresql.auto.conf. A failure is reported, and does not prevent the start.
     *
     * @param declared the cluster file's parameters; empty if they are unknown
     */
    void prepare(Map<String, String> declared) {
        try {
            if (directory.isStandby()) {
                raiseMissedLimits(declared);
            }
            rollBackIfStartFails();
            if (directory.isStandby()) {
                keepLimitsOfPrimary();
            }
        } catch (PreparationException e) {
            log.accept("starts without a check of spec.parameters: " + e.getMessage());
        }
    }

    /** Raises the limits that were raised while this standby was down, as its primary may have. */
    private void raiseMissedLimits(Map<String, String> declared) {
        for (String name : Parameters.LIMITS) {
            String value = declared.get(name);
            ManagedParameters.Entry entry = record.entries().get(name);
            if (value == null
                    || (entry != null && value.equals(entry.value()) && entry.error() != null)) {
                continue;
            }
            configured(name)
                    .filter(now -> now < Integer.parseInt(value))
                    .ifPresent(now -> {
                        String fallback =
                                entry == null || entry.fallback() == null
                                        ? now.toString()
                                        : entry.fallback();
                        record =
                                record.with(
                                        name, new ManagedParameters.Entry(value, fallback, null));
                        set(name, value, "as spec.parameters declares");
                    });
        }
    }

    /**
     * Gives a standby the limits that its WAL requires, without which it would not start. This
     * delays a lower limit until the standby has replayed the primary's change, and raises one for
     * which it has paused its replay.
     */
    private void keepLimitsOfPrimary() {
        recordedLimits()
                .forEach((name, needed) -> {
                    if (configured(name).filter(now -> now < needed).isPresent()) {
                        set(
                                name,
                                needed.toString(),
                                "because a standby needs at least its primary's value");
                    }
                });
    }

    /**
     * Delays a higher limit on a primary until all standbys run with it, because they would pause
     * their replay.
     *
     * @param report the decider's latest comparison of the nodes' parameters; null if it is unknown
     */
    void keepLimitsOfStandbys(String node, @Nullable ParameterReport report) {
        if (directory.isStandby()
                || Parameters.LIMITS.stream().noneMatch(record.entries()::containsKey)) {
            return;
        }
        try {
            recordedLimits()
                    .forEach((name, recorded) -> {
                        ManagedParameters.Entry entry = record.entries().get(name);
                        if (entry != null
                                && !(report != null && othersRunWith(report, node, name, entry))) {
                            keepPreviousValue(name, entry.fallback(), recorded);
                        }
                    });
        } catch (PreparationException e) {
            log.accept("starts without a check of its limits: " + e.getMessage());
        }
    }

    /**
     * Uses the higher of two records of the previous value. The decider may not have updated the
     * fallback since the last start, and after a restore or a major upgrade the control file has
     * the values of a temporary server.
     */
    private void keepPreviousValue(String name, @Nullable String fallback, int inControlFile) {
        if (fallback == null || !fallback.matches("\\d{1,9}")) {
            return;
        }
        int previous = Math.max(Integer.parseInt(fallback), inControlFile);
        if (configured(name).filter(next -> next > previous).isPresent()) {
            set(
                    name,
                    Integer.toString(previous),
                    "because a standby may still run with that value; pgbaton restart raises it in the right order");
        }
    }

    private static boolean othersRunWith(
            ParameterReport report, String node, String name, ManagedParameters.Entry entry) {
        return Objects.equals(report.declared().get(name), entry.value())
                && report.nodes().stream()
                        .filter(other -> !other.node().equals(node))
                        .allMatch(other ->
                                other.unknown() == null
                                        && !other.pendingRestart().contains(name)
                                        && !other.drift().containsKey(name));
    }

    /**
     * Returns the limits in the control file: on a primary those of its last run, and on a standby
     * those of its primary.
     */
    private Map<String, Integer> recordedLimits() {
        return Files.exists(directory.data().resolve("global/pg_control"))
                ? new TreeMap<>(tools.readControlFile(directory.data()).limits())
                : Map.of();
    }

    /** Rolls back one parameter if that is enough, and otherwise all that need a restart. */
    private void rollBackIfStartFails() {
        Map<String, String> fallbacks = new TreeMap<>();
        record.entries()
                .forEach((name, entry) -> {
                    if (entry.fallback() != null) {
                        fallbacks.put(name, entry.fallback());
                    }
                });
        Optional<String> error = fallbacks.isEmpty() ? Optional.empty() : startError(Map.of());
        if (error.isEmpty()) {
            return;
        }
        if (startError(fallbacks).isPresent()) {
            log.accept("may fail to start, but not because of spec.parameters: " + error.get());
            return;
        }
        // Keep each new value with which the server still starts.
        for (String name : List.copyOf(fallbacks.keySet())) {
            Map<String, String> fewer = new TreeMap<>(fallbacks);
            fewer.remove(name);
            if (!fewer.isEmpty() && startError(fewer).isEmpty()) {
                fallbacks.remove(name);
            }
        }
        fallbacks.forEach((name, fallback) -> {
            ManagedParameters.Entry entry = record.entries().get(name);
            String value = entry == null ? null : entry.value();
            record = record.with(name, new ManagedParameters.Entry(value, fallback, error.get()));
            set(name, fallback, "because it would not start with the new value: " + error.get());
        });
    }

    private Optional<String> startError(Map<String, String> overrides) {
        List<String> options = new ArrayList<>(List.of("-D", directory.data().toString()));
        options.addAll(
                List.of("-c", "config_file=" + SeparateConfiguration.file(directory.data())));
        overrides.forEach((name, value) -> options.addAll(List.of("-c", name + "=" + value)));
        return new StartTrial(tools.program("postgres")).error(options);
    }

    private Optional<Integer> configured(String name) {
        return Optional.of(SeparateConfiguration.setting(name, directory.data(), tools))
                .filter(value -> value.matches("\\d{1,9}"))
                .map(Integer::valueOf);
    }

    private void set(String name, String value, String why) {
        conf.set(name, value);
        if (!record.equals(ManagedParameters.NONE)) {
            conf.set(ManagedParameters.SETTING, Json.write(record));
        }
        DataFiles.replaceAutoConf(directory.data(), conf);
        log.accept("starts with %s = %s, %s".formatted(name, value, why));
    }
}
