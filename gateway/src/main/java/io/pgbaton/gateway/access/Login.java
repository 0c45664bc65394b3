package io.pgbaton.gateway.access;

import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.access.ApiToken;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The user of a request, and their roles.
 *
 * @param authentication how the user was identified: {@code oidc}, {@code token}, {@code
 *     shared-token} or {@code none}
 * @param roles the roles by cluster, or by {@link ApiToken#ALL_CLUSTERS}
 * @param valid tests whether the login has neither expired nor been revoked since, for long
 *     responses
 */
public record Login(
        String name, String authentication, Map<String, AccessRole> roles, BooleanSupplier valid) {

    static final Map<String, AccessRole> READ_ALL =
            Map.of(ApiToken.ALL_CLUSTERS, AccessRole.VIEWER);

    /** The login of a request to a gateway that requires none. */
    static final Login ANONYMOUS = new Login("anonymous", "none", READ_ALL, () -> true);

    /** Returns the login that {@link LoginFilter} has attached to the request. */
    public static Login of(RoutingContext request) {
        return Objects.requireNonNull(request.get(Login.class.getName()));
    }

    void attachTo(RoutingContext request) {
        request.put(Login.class.getName(), this);
    }

    /** Returns whether the user may read a cluster's data. */
    public boolean sees(String cluster) {
        return has(AccessRole.VIEWER, cluster);
    }

    /**
     * Returns whether the user may read the data of all clusters, and data that belongs to none.
     */
    public boolean seesAll() {
        return sees(ApiToken.ALL_CLUSTERS);
    }

    /**
     * Checks that the user has at least this role for a cluster, whether or not the cluster exists.
     *
     * @throws Problem with status 403 otherwise
     */
    public void require(AccessRole role, String cluster) {
        if (!has(role, cluster)) {
            throw new Problem(
                    403,
                    "permission denied",
                    "permission denied: this request needs the role %s for cluster %s, which the login \"%s\" does not have; see docs/install/security.md"
                            .formatted(role, cluster, name));
        }
    }

    private boolean has(AccessRole wanted, String cluster) {
        return Stream.of(cluster, ApiToken.ALL_CLUSTERS)
                .map(roles::get)
                .anyMatch(role -> role != null && role.includes(wanted));
    }
}
