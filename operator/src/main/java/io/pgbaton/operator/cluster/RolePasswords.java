package io.pgbaton.operator.cluster;

import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.SecretData;
import io.pgbaton.operator.objects.Secrets;
import io.pgbaton.operator.postgres.DeclaredRoles;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BatonClusterSpec.Role;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the passwords of a resource's roles. */
record RolePasswords(KubernetesObjects objects, Blueprint blueprint) {

    private static final String KEY = "password";

    /**
     * Returns the password of each role that can log in: the one in its {@code passwordSecret}, or
     * else the one that it had, or else a new one.
     *
     * @param initial the password with which the role app is created
     * @throws NotAccepted if a named Secret has no usable password
     */
    Map<String, String> read(String initial) {
        Map<String, String> passwords = new TreeMap<>();
        for (Role role : DeclaredRoles.of(blueprint.spec()).logins()) {
            String previous =
                    previous(role.name())
                            .orElseGet(() ->
                                    role.name().equals(Roles.APPLICATION)
                                            ? initial
                                            : SecretData.random());
            String secret = role.passwordSecret();
            passwords.put(role.name(), secret == null ? previous : named(secret));
        }
        return passwords;
    }

    /** The pools' copy keeps the password if the role's Secret is deleted. */
    private Optional<String> previous(String role) {
        return Optional.ofNullable(objects.secretValues(Secrets.ofRole(blueprint, role)).get(KEY))
                .or(() ->
                        Secrets.poolPassword(
                                objects.secretValues(
                                        blueprint.owned(
                                                blueprint.names().object(Secrets.POOL_USERS))),
                                role));
    }

    private String named(String secret) {
        String password =
                objects.userSecret(blueprint.names().namespace(), secret).getOrDefault(KEY, "");
        // PgBouncer would treat a value in the format of a hash as one, and PostgreSQL would not.
        if (!password.matches("\\P{Cntrl}{1,256}")
                || password.matches("SCRAM-SHA-256\\$.*|md5\\p{XDigit}{32}")) {
            throw new NotAccepted(
                    "InvalidSecret",
                    "the key password of Secret %s is missing or invalid; set it to a clear-text password of one line and at most 256 characters"
                            .formatted(secret));
        }
        return password;
    }
}
