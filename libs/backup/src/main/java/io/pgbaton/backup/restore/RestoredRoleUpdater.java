package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.host.ServerPrograms;
import io.pgbaton.cluster.access.ScramSecret;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.PassFile;
import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.connect.node.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Updates pgbaton's roles in a restored copy to their current state. The restored data may predate
 * the roles or their current passwords. pgbaton could then neither clone nor monitor the node, and
 * the cluster would never accept writes again.
 *
 * @param known supplies each role's password secret as PostgreSQL stores it; called only when
 *     needed
 * @param progress receives a message for each role that keeps its restored password
 */
public record RestoredRoleUpdater(
        ClusterSpec spec, Supplier<Map<String, String>> known, Consumer<String> progress) {

    private static final String SECRET = "select rolpassword from pg_authid where rolname = ";

    /**
     * Creates or updates pgbaton's roles in the copy.
     *
     * @param copy a cleanly shut down copy
     */
    public void applyTo(Restored copy) {
        try (CopyServer server =
                CopyServer.start(
                        copy.data(), ServerPrograms.of(copy.data()), CopyServer.canIsolate())) {
            server.awaitReadyAndQuery(copy.superuser(), "select 1");
            ClusterSpec.Credentials roles = spec.credentials();
            Map<String, String> secrets = known.get();
            updateRole(copy, server, roles.control().user(), true, secrets);
            updateRole(copy, server, roles.monitor().user(), false, secrets);
            updateRole(copy, server, roles.replication().user(), true, secrets);
        }
    }

    private void updateRole(
            Restored copy,
            CopyServer server,
            String role,
            boolean replication,
            Map<String, String> secrets) {
        String name = '"' + role.replace("\"", "\"\"") + '"';
        ScramSecret restored =
                new ScramSecret(
                        server.tryQuery(copy.superuser(), "postgres", SECRET + Sql.literal(role))
                                .orElse(""));
        @Nullable String secret = currentSecret(restored, secrets.get(role), currentPassword(role));
        if (secret == null) {
            progress.accept(
                    "role "
                            + role
                            + " keeps the password that it had at the recovery target, because its current password is not available on this host");
        }
        List<String> statements = new ArrayList<>();
        statements.add(
                "do $$ begin create role %s; exception when duplicate_object then null; end $$"
                        .formatted(name));
        statements.add(
                "alter role %s login%s connection limit -1 valid until 'infinity'%s"
                        .formatted(
                                name,
                                replication ? " replication" : "",
                                secret == null ? "" : " password " + Sql.literal(secret)));
        if (!server.executeSecret(copy.superuser(), "postgres", String.join(";\n", statements))) {
            throw new BackupException(
                    "the restored data cannot be updated with the current settings of role "
                            + role);
        }
    }

    /**
     * Returns a SCRAM secret of a role's current password, or null if that is unknown. The restored
     * secret is kept if it is one, because a pool's {@code auth_file} may depend on its salt.
     *
     * @param announced the secret that the coordinator has computed
     * @param local the password on this host, which may be outdated
     */
    static @Nullable String currentSecret(
            ScramSecret restored, @Nullable String announced, Optional<String> local) {
        if (local.isEmpty()
                || (announced != null && !new ScramSecret(announced).matches(local.get()))) {
            return announced;
        }
        return restored.matches(local.get())
                ? restored.text()
                : ScramSecret.of(local.get(), UUID.randomUUID().toString(), restored.iterations())
                        .text();
    }

    private Optional<String> currentPassword(String role) {
        ClusterSpec.Credentials roles = spec.credentials();
        if (role.equals(roles.replication().user())) {
            return PassFile.password(roles.replication().passFile(), role, spec.nodes());
        }
        try {
            return Optional.of(
                    PasswordFile.read(
                            (role.equals(roles.control().user())
                                            ? roles.control()
                                            : roles.monitor())
                                    .passwordFile()));
        } catch (UnusablePasswordFile e) {
            return Optional.empty();
        }
    }
}
