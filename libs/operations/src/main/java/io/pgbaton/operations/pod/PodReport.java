package io.pgbaton.operations.pod;

import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of a change that a PostgreSQL pod has made itself, because it needs a superuser. The
 * pod stores it in etcd, so the operator connects to no node.
 *
 * @param version identifies what was applied: the version of the SQL script, or the UID of the pod
 *     for its extension settings
 * @param error PostgreSQL's error; empty if the change has succeeded
 * @param progress the state or result of an import, or what the cluster was restored from;
 *     otherwise null
 */
public record PodReport(String version, String error, @Nullable String progress) {

    /** The subjects of the primary's reports. The other subjects are node names. */
    public static final String DATABASES = "databases";

    public static final String IMPORT = "import";
    public static final String UPGRADE = "upgrade";

    public static String prefix(String cluster) {
        return Key.clusterPrefix(cluster) + "pod-reports/";
    }

    /**
     * Replaces the previous report on the subject, and returns false if that was changed
     * concurrently.
     */
    public boolean store(Store store, String cluster, String subject) {
        Key<PodReport> key = new Key<>(prefix(cluster) + subject, PodReport.class);
        return store.commit(null, List.of(Change.put(key, store.get(key), this))).isPresent();
    }

    /** Returns a cluster's reports by subject. */
    public static Map<String, PodReport> readAll(Store store, String cluster) {
        String prefix = prefix(cluster);
        return store.list(prefix).entries().stream()
                .collect(
                        Collectors.toMap(
                                entry -> entry.path().substring(prefix.length()),
                                entry -> store.read(entry, PodReport.class).value()));
    }
}
