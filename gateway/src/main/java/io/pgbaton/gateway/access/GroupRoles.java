package io.pgbaton.gateway.access;

import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.access.ApiToken;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The roles that the setting {@code pgbaton.oidc.roles} grants to the identity provider's groups.
 */
record GroupRoles(List<Grant> grants) {

    private static final Pattern ENTRY =
            Pattern.compile("(.*\\S) *= *(viewer|operator|admin)(?:@([a-z0-9][a-z0-9-]*))?");

    /** The role of one group for one cluster, or for all. */
    record Grant(String group, AccessRole role, String cluster) {}

    /**
     * Parses entries of the form {@code GROUP=ROLE} or {@code GROUP=ROLE@CLUSTER}, separated by
     * commas.
     *
     * @throws IllegalArgumentException if an entry has another form
     */
    static GroupRoles parse(String setting) {
        return new GroupRoles(
                Arrays.stream(setting.split(",", -1))
                        .map(String::strip)
                        .filter(entry -> !entry.isEmpty())
                        .map(GroupRoles::grant)
                        .toList());
    }

    private static Grant grant(String entry) {
        Matcher parts = ENTRY.matcher(entry);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "\""
                            + entry
                            + "\" is not GROUP=ROLE or GROUP=ROLE@CLUSTER, with the role viewer, operator or admin");
        }
        return new Grant(
                parts.group(1),
                AccessRole.valueOf(parts.group(2).toUpperCase(Locale.ROOT)),
                Objects.requireNonNullElse(parts.group(3), ApiToken.ALL_CLUSTERS));
    }

    /** Returns the highest role of these groups, by cluster. */
    Map<String, AccessRole> of(Set<String> groups) {
        return grants.stream()
                .filter(grant -> groups.contains(grant.group()))
                .collect(
                        Collectors.toMap(
                                Grant::cluster,
                                Grant::role,
                                (one, other) -> one.includes(other) ? one : other));
    }
}
