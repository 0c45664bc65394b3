package io.pgbaton.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The desired state of a cluster. The API server fills in the defaults, so only the fields without
 * a default are nullable.
 *
 * @param durability the section of the cluster file with this name, as are {@code parameters},
 *     {@code failover}, {@code drain} and {@code reads}
 * @param affinity the pods' affinity, which the API server does not validate in this resource
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record BatonClusterSpec(
        int postgres,
        int nodes,
        int pools,
        String database,
        @Nullable String imageTag,
        Storage storage,
        Resources resources,
        Map<String, Object> parameters,
        List<String> pgHba,
        List<Database> databases,
        List<Role> roles,
        @Nullable BackupSpec backup,
        @Nullable RestoreSpec restore,
        @JsonProperty("import") @Nullable ImportSpec importFrom,
        PgBouncer pgbouncer,
        Map<String, Exposure> services,
        List<String> certificateNames,
        boolean metrics,
        Map<String, Object> durability,
        Map<String, Object> failover,
        Map<String, Object> drain,
        Map<String, Object> reads,
        List<String> allowedDifferences,
        Map<String, String> nodeSelector,
        List<Toleration> tolerations,
        Map<String, Object> affinity,
        @Nullable String priorityClassName,
        @Nullable String serviceAccountName,
        Map<String, String> podLabels,
        Map<String, String> podAnnotations) {

    /**
     * The largest number of nodes, and of pools. The certificates name that many, so that scaling
     * does not change them.
     */
    public static final int MAX_PODS = 9;

    /** The volume of each node. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Storage(Quantity size, @Nullable String storageClassName) {}

    /** The CPU request and the memory of each node. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Resources(Quantity cpu, Quantity memory) {}

    /** A database, and the extensions that it must have. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Database(String name, String owner, List<String> extensions) {}

    /**
     * A role. An attribute that is null is left as it is in the database.
     *
     * @param passwordSecret the Secret whose key {@code password} has the password; null for a
     *     generated one
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Role(
            String name,
            boolean login,
            int connectionLimit,
            List<String> memberOf,
            @Nullable String passwordSecret,
            boolean superuser,
            @Nullable Boolean createdb,
            @Nullable Boolean createrole,
            @Nullable Boolean replication) {

        /** Returns a role that can log in, and has no further attributes. */
        public static Role plain(String name, List<String> memberOf) {
            return new Role(name, true, -1, memberOf, null, false, null, null, null);
        }
    }

    /** The settings of PgBouncer that do not affect a failover. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record PgBouncer(
            String poolMode,
            int poolSize,
            int maxClientConnections,
            int maxDatabaseConnections,
            boolean resetAfterTransaction) {}

    /** How one of the Services for clients is exposed. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Exposure(
            String type, Map<String, String> annotations, List<String> loadBalancerSourceRanges) {}

    /** Returns the names of all databases, beginning with {@code database}. */
    public List<String> databaseNames() {
        return Stream.concat(Stream.of(database), databases.stream().map(Database::name))
                .distinct()
                .toList();
    }
}
