package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.ConfigFiles;
import io.pgbaton.operator.objects.Digest;
import io.pgbaton.operator.objects.ImportFiles;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.objects.RepositoryFiles;
import io.pgbaton.operator.objects.Secrets;
import io.pgbaton.operator.objects.Sides;
import io.pgbaton.operator.postgres.DatabaseScript;
import io.pgbaton.operator.postgres.DeclaredRoles;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.ImportSpec;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that a cluster's pods read again while they run. They are computed before any is
 * stored, so an invalid resource changes none.
 */
final class MountedFiles {

    /**
     * Identifies the stored files.
     *
     * @param version a hash of all files, which the primary reports once it has run the SQL script
     * @param location the URL of the backup repository; null without backups
     * @param hasData whether the files forbid creating a database
     * @param sides the sides that the files are for
     * @param importing whether the files ask for an import, or for its cancellation
     */
    record Stored(
            String version,
            @Nullable String location,
            boolean hasData,
            Sides sides,
            boolean importing) {}

    private final ControlPlane controlPlane;
    private final Blueprint blueprint;
    private final List<ConfigMap> configuration;
    private final Map<String, String> passwords;
    private final Map<String, String> logins;
    private final Map<String, String> poolUsers;
    private final Map<String, String> repository;
    private final Map<String, String> source;
    private final Map<String, String> tasks;
    private final String script;
    private final boolean hasData;

    /** The files that tell a node with an empty volume how to get its data. */
    private final Map<String, String> firstStart;

    /**
     * Reads the Secrets that the resource names, and computes the files.
     *
     * @param passwords the passwords of pgbaton's own roles
     * @param parameters the parameters of the cluster file
     * @param hasData whether the database has been created, so that nothing is restored
     * @param upgrade the files for a major upgrade
     * @param imported whether an import has ended
     * @throws NotAccepted if the resource or one of its Secrets is invalid
     */
    MountedFiles(
            ControlPlane controlPlane,
            Blueprint blueprint,
            Map<String, String> passwords,
            Map<String, String> parameters,
            boolean hasData,
            Map<String, String> upgrade,
            boolean imported) {
        this.passwords = passwords;
        this.hasData = hasData;
        this.controlPlane = controlPlane;
        this.blueprint = blueprint;
        Map<String, String> mounted =
                controlPlane
                        .objects()
                        .secretValues(blueprint.owned(blueprint.names().object(Secrets.SETUP)));
        configuration = ConfigFiles.of(blueprint);
        logins =
                new RolePasswords(controlPlane.objects(), blueprint)
                        .read(Objects.requireNonNull(passwords.get(Roles.APPLICATION)));
        tasks = new TreeMap<>(upgrade);
        if (!imported) {
            tasks.putAll(importFiles(logins, mounted));
        }
        String salt = blueprint.resource().getMetadata().getUid();
        script =
                DatabaseScript.ownPasswords(passwords, salt)
                        + DatabaseScript.of(
                                blueprint.spec(),
                                logins,
                                salt,
                                tasks.containsKey(ImportFiles.REQUEST));
        poolUsers = new TreeMap<>(passwords);
        poolUsers.keySet().retainAll(List.of(Roles.MONITOR, Roles.POOL_ADMIN));
        for (BatonClusterSpec.Role role : DeclaredRoles.of(blueprint.spec()).logins()) {
            if (DeclaredRoles.isPooled(role)) {
                poolUsers.put(role.name(), Objects.requireNonNull(logins.get(role.name())));
            }
        }
        Names names = blueprint.names();
        Repositories repositories =
                new Repositories(
                        blueprint,
                        secret -> controlPlane.objects().userSecret(names.namespace(), secret));
        repository = repositories.own();
        firstStart =
                hasData
                        ? Map.of(
                                "nodes",
                                blueprint.sides().active().nodes(blueprint.spec().nodes()).stream()
                                        .map(names::host)
                                        .collect(Collectors.joining(",")))
                        : Map.of("parameters.sql", DatabaseScript.initialParameters(parameters));
        source = repositories.source(hasData, repository, mounted);
    }

    private Map<String, String> importFiles(
            Map<String, String> rolePasswords, Map<String, String> mounted) {
        ImportSpec wanted = blueprint.spec().importFrom();
        return wanted == null
                ? ImportFiles.cancellation(mounted)
                : ImportFiles.of(
                        blueprint.resource(),
                        wanted,
                        controlPlane
                                .objects()
                                .userSecret(blueprint.names().namespace(), wanted.secret()),
                        rolePasswords);
    }

    /** Stores the files. The cluster file must be in etcd. */
    Stored store() {
        Names names = blueprint.names();
        String authority = controlPlane.authority().current().trusted();
        // If etcd loses the primary's report, these revisions change, so it reports again.
        List<Long> declared =
                Stream.of(Key.spec(names.cluster()), Key.file(names.cluster()))
                        .flatMap(key -> controlPlane.store().get(key).stream())
                        .map(Versioned::createRevision)
                        .toList();
        logins.forEach((role, password) ->
                put(
                        Secrets.ofRole(blueprint, role),
                        Secrets.connection(
                                blueprint,
                                role,
                                poolUsers.containsKey(role),
                                password,
                                authority)));
        configuration.forEach(controlPlane.objects()::apply);
        put(blueprint.owned(names.object(Secrets.MOUNTED_PASSWORDS)), passwords);
        put(blueprint.owned(names.object(Secrets.POOL_USERS)), Secrets.poolUsers(poolUsers));
        if (!repository.isEmpty()) {
            // This Secret outlives spec.backup and the resource: nodes archive until they restart,
            // and a new cluster of this name must find the backups.
            put(blueprint.kept(names.object(Secrets.REPOSITORY)), repository);
        }
        String version =
                Digest.ofJson(
                        List.of(
                                script,
                                configuration.stream().map(ConfigMap::getData).toList(),
                                repository,
                                source,
                                firstStart,
                                tasks,
                                passwords,
                                declared));
        Map<String, String> setup = new TreeMap<>(source);
        setup.putAll(firstStart);
        setup.putAll(tasks);
        setup.put("databases.sql", "-- " + version + "\n" + script);
        put(blueprint.owned(names.object(Secrets.SETUP)), setup);
        return new Stored(
                version,
                repository.get(RepositoryFiles.LOCATION),
                hasData,
                blueprint.sides(),
                tasks.containsKey(ImportFiles.REQUEST));
    }

    private void put(ObjectMeta secret, Map<String, String> values) {
        controlPlane.objects().updateSecret(secret, _ -> values);
    }
}
