package io.pgbaton.gateway.access;

import io.pgbaton.gateway.GatewayConfig;
import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.http.TokenCheck;
import io.quarkus.security.AuthenticationCompletionException;
import io.quarkus.security.AuthenticationFailedException;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticator;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.Cookie;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.jwt.JsonWebToken;
import org.jboss.logging.Logger;

/** Identifies requests by the session cookie or the bearer token of an OpenID Connect provider. */
@ApplicationScoped
class OidcLogins {

    private static final Logger LOG = Logger.getLogger(OidcLogins.class);

    /** The beginning of the names of the cookies in which Quarkus keeps a session. */
    private static final String SESSION_COOKIE = "q_session";

    private final HttpAuthenticator quarkus;
    private final InstantSource clock;
    private final boolean enabled;
    private final GroupRoles roles;

    OidcLogins(HttpAuthenticator quarkus, GatewayConfig config, InstantSource clock) {
        this.quarkus = quarkus;
        this.clock = clock;
        this.enabled = config.oidc().issuer().isPresent();
        this.roles = GroupRoles.parse(config.oidc().roles().orElse(""));
    }

    boolean isEnabled() {
        return enabled;
    }

    /** Returns whether a request has credentials that the provider may have issued. */
    boolean appliesTo(RoutingContext request) {
        String secret = TokenCheck.shown(request.request().getHeader("Authorization"));
        return enabled
                && ((secret != null && secret.contains(".")) || !sessionCookies(request).isEmpty());
    }

    /**
     * Verifies the request's credentials. The result is empty if they are not valid, and a {@link
     * Problem} if the provider is needed but down.
     */
    Uni<Optional<Login>> identify(RoutingContext request) {
        return Uni.createFrom()
                .deferred(() -> quarkus.attemptAuthentication(request))
                .map(identity -> Optional.ofNullable(identity).flatMap(this::login))
                .onFailure(AuthenticationFailedException.class)
                .recoverWithItem(Optional.empty())
                .onFailure()
                .transform(OidcLogins::problem);
    }

    /** Redirects a browser to the provider. */
    Uni<Boolean> redirectToProvider(RoutingContext request) {
        return Uni.createFrom()
                .deferred(() -> quarkus.sendChallenge(request))
                .onFailure()
                .transform(OidcLogins::problem);
    }

    /** Deletes the session from the browser. */
    void signOut(RoutingContext request) {
        sessionCookies(request)
                .forEach(name ->
                        request.response()
                                .addCookie(Cookie.cookie(name, "").setPath("/").setMaxAge(0)));
    }

    private static List<String> sessionCookies(RoutingContext request) {
        return request.request().cookies().stream()
                .map(Cookie::getName)
                .filter(name -> name.startsWith(SESSION_COOKIE))
                .toList();
    }

    private Optional<Login> login(SecurityIdentity identity) {
        if (!(identity.getPrincipal() instanceof JsonWebToken token)) {
            return Optional.empty();
        }
        Instant expires = Instant.ofEpochSecond(token.getExpirationTime());
        return Optional.of(
                new Login(
                        token.getName(),
                        "oidc",
                        roles.of(identity.getRoles()),
                        () -> clock.instant().isBefore(expires)));
    }

    private static Problem problem(Throwable failure) {
        LOG.warnf("single sign-on failed cause=%s", failure.toString());
        return failure instanceof AuthenticationCompletionException
                ? new Problem(
                        401,
                        "single sign-on failed",
                        "The identity provider did not confirm the login; sign in again, or see the gateway's log.")
                : new Problem(
                        503,
                        "the identity provider is unavailable",
                        "The identity provider is unavailable; sign in with a named token instead (docs/install/security.md).");
    }
}
