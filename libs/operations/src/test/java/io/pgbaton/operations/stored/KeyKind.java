package io.pgbaton.operations.stored;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.PendingRemoval;
import io.pgbaton.cluster.store.SuspendedCluster;
import io.pgbaton.operations.access.ApiTokens;
import io.pgbaton.operations.audit.AuditKeys;
import io.pgbaton.operations.migration.Migration;
import io.pgbaton.operations.migration.MigrationRequest;
import io.pgbaton.operations.pod.PodReport;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A kind of etcd key, as the current code defines it.
 *
 * @param name the method that creates such keys
 * @param key the type of the value, with a regular expression in place of the path
 */
record KeyKind(String name, Key<?> key) {

    /** The classes whose static methods create keys. */
    static final List<Class<?>> FACTORIES =
            List.of(
                    Key.class,
                    ApiTokens.class,
                    AuditKeys.class,
                    BackupKeys.class,
                    Migration.class,
                    MigrationRequest.class,
                    PendingRemoval.class,
                    ReceiverKeys.class,
                    SuspendedCluster.class);

    /** Matches one name in a path. */
    private static final String ANY = "[^/]+";

    static final List<KeyKind> ALL = findAll();

    private static List<KeyKind> findAll() {
        List<KeyKind> kinds = new ArrayList<>();
        FACTORIES.stream()
                .flatMap(factory -> Arrays.stream(factory.getDeclaredMethods()))
                .filter(method -> method.getReturnType() == Key.class)
                .flatMap(method -> Stream.of(RunKind.values()).map(run -> of(method, run)))
                .distinct()
                .forEach(kinds::add);
        kinds.add(
                new KeyKind("PodReport", new Key<>(PodReport.prefix(ANY) + ANY, PodReport.class)));
        kinds.add(
                new KeyKind(
                        "PlacementForecast",
                        new Key<>(Key.clusterPrefix(ANY) + "placement", FailureForecast.class)));
        return List.copyOf(kinds);
    }

    /** Calls a method with the arguments that the samples' paths contain. */
    private static KeyKind of(Method factory, RunKind run) {
        String name = factory.getDeclaringClass().getSimpleName() + "." + factory.getName();
        List<Object> values =
                List.of(
                        name.equals("ReceiverKeys.sentAlert") ? ".+" : ANY,
                        new Epoch(5),
                        Instant.parse("2026-11-21T09:30:00.123Z"),
                        run);
        Object[] arguments =
                Arrays.stream(factory.getParameterTypes())
                        .map(type ->
                                values.stream().filter(type::isInstance).findAny().orElseThrow())
                        .toArray();
        try {
            factory.setAccessible(true);
            return new KeyKind(name, (Key<?>) factory.invoke(null, arguments));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot call " + name, e);
        }
    }

    boolean matches(String path) {
        return path.matches(key.path());
    }
}
