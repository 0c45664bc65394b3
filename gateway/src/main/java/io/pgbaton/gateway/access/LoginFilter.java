package io.pgbaton.gateway.access;

import io.pgbaton.gateway.GatewayConfig;
import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.http.HttpConfig;
import io.pgbaton.http.TokenCheck;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Attaches a {@link Login} to every request, or rejects the request. Also handles the console's
 * sign-in paths. The API is never redirected.
 */
@ApplicationScoped
class LoginFilter {

    /** After Quarkus has prepared its authentication (200), and before any handler. */
    private static final int PRIORITY = 120;

    private static final Set<String> SIGN_IN_PAGE =
            Set.of("/sign-in.html", "/page.css", "/icon.svg");

    private final TokenLogins tokens;
    private final OidcLogins oidc;
    private final boolean anonymous;

    LoginFilter(
            TokenLogins tokens,
            OidcLogins oidc,
            HttpConfig http,
            GatewayConfig gateway,
            @ConfigProperty(name = "quarkus.http.host") String host) {
        this.anonymous =
                http.tokenFile().isEmpty()
                        && (gateway.behindTlsProxy()
                                ? http.anonymous()
                                : http.allowsAnonymous(host));
        this.tokens = tokens;
        this.oidc = oidc;
    }

    void register(@Observes Filters filters) {
        filters.register(
                request -> {
                    try {
                        handle(request);
                    } catch (Problem problem) {
                        reject(request, problem);
                    }
                },
                PRIORITY);
    }

    private void handle(RoutingContext request) {
        String path = request.normalizedPath();
        if (TokenCheck.OPEN.contains(path) || (oidc.isEnabled() && SIGN_IN_PAGE.contains(path))) {
            request.next();
            return;
        }
        if (oidc.isEnabled() && path.equals("/sign-in-oidc")) {
            signInAtProvider(request);
            return;
        }
        Optional<Login> byToken = tokens.identify(request.request().getHeader("Authorization"));
        if (path.equals("/sign-in-token")) {
            // Rejecting the shared token makes a browser that has saved it prompt for a named one.
            byToken.filter(login -> login.authentication().equals(TokenLogins.NAMED))
                    .ifPresentOrElse(
                            _ -> redirect(request, "./"), () -> reject(request, loginRequired()));
        } else if (byToken.isPresent()) {
            admit(request, byToken);
        } else if (oidc.appliesTo(request)) {
            oidc.identify(request)
                    .subscribe()
                    .with(login -> admit(request, login), failure -> fail(request, failure));
        } else {
            admit(
                    request,
                    oidc.isEnabled() || !anonymous
                            ? Optional.empty()
                            : Optional.of(Login.ANONYMOUS));
        }
    }

    /** Handles both the start of a login and the provider's redirect back. */
    private void signInAtProvider(RoutingContext request) {
        oidc.identify(request)
                .chain(login -> {
                    if (login.isPresent()) {
                        redirect(request, "./");
                        return Uni.createFrom().voidItem();
                    }
                    return oidc.redirectToProvider(request)
                            .invoke(() -> request.response().end())
                            .replaceWithVoid();
                })
                .subscribe()
                .with(_ -> {}, failure -> fail(request, failure));
    }

    private void admit(RoutingContext request, Optional<Login> login) {
        String path = request.normalizedPath();
        if (login.isEmpty()) {
            fail(request, loginRequired());
        } else if (path.startsWith("/q/") && !login.get().seesAll()) {
            reject(
                    request,
                    new Problem(
                            403,
                            "permission denied",
                            "Metrics and health details need a role for all clusters."));
        } else if (path.equals("/sign-out")
                && request.request().method().equals(HttpMethod.POST)
                && !WriteGuard.isCrossSite(request.request())) {
            oidc.signOut(request);
            request.response().setStatusCode(204).end();
        } else {
            login.get().attachTo(request);
            request.next();
        }
    }

    /** Sends a browser that opens a page to the sign-in page, and rejects any other request. */
    private void fail(RoutingContext request, Throwable failure) {
        String path = request.normalizedPath();
        if (!(failure instanceof Problem problem)) {
            request.fail(failure);
        } else if (oidc.isEnabled() && (path.equals("/") || path.startsWith("/docs/"))) {
            redirect(request, path.equals("/") ? "sign-in.html" : "../sign-in.html");
        } else {
            reject(request, problem);
        }
    }

    private static Problem loginRequired() {
        return new Problem(
                401,
                "authentication required",
                "Authentication required. Send a token, either as 'Authorization: Bearer TOKEN' or as the password with any user name; see docs/install/security.md.");
    }

    private void reject(RoutingContext request, Problem problem) {
        if (problem.status() == 401) {
            // With single sign-on, an expired session must not make the browser prompt for a
            // password.
            boolean prompt = !oidc.isEnabled() || request.normalizedPath().equals("/sign-in-token");
            request.response()
                    .putHeader(
                            "WWW-Authenticate",
                            (prompt ? "Basic" : "Bearer") + " realm=\"pgbaton\"");
        }
        request.response()
                .setStatusCode(problem.status())
                .putHeader("Content-Type", Problem.MEDIA_TYPE)
                .end(problem.json());
    }

    /** The location is relative, because a proxy may serve the gateway below a path. */
    private static void redirect(RoutingContext request, String location) {
        request.response().setStatusCode(303).putHeader("Location", location).end();
    }
}
