package io.pgbaton.gateway.access;

import io.pgbaton.connect.http.Token;
import io.pgbaton.gateway.GatewayService;
import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.http.HttpConfig;
import io.pgbaton.http.TokenCheck;
import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.access.ApiToken;
import io.pgbaton.operations.access.ApiTokens;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Identifies requests by a named token, or by the read-only token that all services share. Needs
 * neither etcd nor the identity provider to respond.
 */
@ApplicationScoped
class TokenLogins {

    /** The {@link Login#authentication} of a named token. */
    static final String NAMED = "token";

    private final GatewayService service;
    private final InstantSource clock;
    private final @Nullable Token shared;

    TokenLogins(GatewayService service, HttpConfig config, InstantSource clock) {
        this.service = service;
        this.clock = clock;
        this.shared = config.tokenFile().map(Token::new).orElse(null);
    }

    /**
     * Returns the login for an Authorization header; empty if the header has no token of these
     * kinds.
     *
     * @throws Problem with status 401 if the header has a named token that is not valid
     */
    Optional<Login> identify(@Nullable String header) {
        Token token = shared;
        if (token != null && TokenCheck.carriesToken(header, token.current())) {
            return Optional.of(
                    new Login("shared token", "shared-token", Login.READ_ALL, () -> true));
        }
        String secret = TokenCheck.shown(header);
        if (secret == null || !secret.startsWith(ApiTokens.PREFIX)) {
            return Optional.empty();
        }
        service.requireLoaded();
        ApiToken named =
                verify(secret)
                        .orElseThrow(() ->
                                new Problem(
                                        401,
                                        "invalid token",
                                        "The token is unknown, has expired or was revoked; see: pgbaton tokens"));
        Map<String, AccessRole> roles =
                named.clusters().stream()
                        .distinct()
                        .collect(Collectors.toMap(cluster -> cluster, _ -> named.role()));
        return Optional.of(new Login(named.name(), NAMED, roles, () -> verify(secret).isPresent()));
    }

    private Optional<ApiToken> verify(String secret) {
        return new ApiTokens(service.mirrored()).verify(secret, clock.instant());
    }
}
