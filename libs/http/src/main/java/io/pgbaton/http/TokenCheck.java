package io.pgbaton.http;

import io.pgbaton.connect.http.Token;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

/**
 * Requires the token on HTTP requests, and refuses to serve other hosts without one. Programs send
 * it as a bearer token. Browsers prompt for it and send it as the password of basic authentication.
 */
@ApplicationScoped
public class TokenCheck {

    /** The health check paths that need no token, because Kubernetes probes do not send one. */
    public static final Set<String> OPEN =
            Set.of("/q/health/live", "/q/health/ready", "/q/health/started");

    /** The filter's priority, which makes it run before any handler. */
    private static final int FILTER_PRIORITY = 1_000;

    private static final String BEARER = "Bearer ";
    private static final String BASIC = "Basic ";

    void register(
            @Observes Filters filters,
            HttpConfig config,
            @ConfigProperty(name = "quarkus.http.host") String host) {
        if (config.tokenFile().isEmpty() && !config.allowsAnonymous(host)) {
            throw new ConfigurationException(
                    "the service would answer other hosts at %s without a login; give all services the same pgbaton.http.token-file, or set pgbaton.http.anonymous=true (docs/install/security.md)"
                            .formatted(host));
        }
        config.tokenFile()
                .map(Token::new)
                .ifPresent(token ->
                        filters.register(request -> check(token, request), FILTER_PRIORITY));
    }

    private static void check(Token token, RoutingContext request) {
        if (OPEN.contains(request.normalizedPath())
                || carriesToken(request.request().getHeader("Authorization"), token.current())) {
            request.next();
            return;
        }
        request.response()
                .setStatusCode(401)
                .putHeader("WWW-Authenticate", "Basic realm=\"pgbaton\"")
                .putHeader("Content-Type", "text/plain; charset=utf-8")
                .end(
                        "Authentication required. Send the token from the file set in pgbaton.http.token-file,"
                                + " either as 'Authorization: Bearer TOKEN' or as the password with any"
                                + " user name.\n");
    }

    /**
     * Returns whether an Authorization header carries the token. The comparison takes constant
     * time.
     */
    public static boolean carriesToken(@Nullable String header, String token) {
        String shown = shown(header);
        return shown != null
                && MessageDigest.isEqual(
                        shown.getBytes(StandardCharsets.UTF_8),
                        token.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the bearer token or the password in an Authorization header; null if it has none. */
    public static @Nullable String shown(@Nullable String header) {
        if (header == null) {
            return null;
        }
        if (header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            return header.substring(BEARER.length()).strip();
        }
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return null;
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            String login = new String(bytes, StandardCharsets.UTF_8);
            return login.substring(login.indexOf(':') + 1);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
