package io.pgbaton.gateway.access;

import java.util.Optional;

/**
 * The settings under {@code pgbaton.oidc}. {@link OidcConfigSource} validates them, and passes them
 * on to Quarkus.
 */
public interface OidcSettings {

    /** Returns the URL of the identity provider; empty if single sign-on is off. */
    Optional<String> issuer();

    /** Returns the client ID, which is also the audience that tokens must have. */
    Optional<String> clientId();

    Optional<String> clientSecretFile();

    /** Returns the file with the CA certificates that verify the provider. */
    Optional<String> caFile();

    /** Returns the claim that lists a user's groups. */
    Optional<String> groupsClaim();

    /** Returns the scopes to request in addition to {@code openid}. */
    Optional<String> scopes();

    /** Returns the roles of the groups; see {@link GroupRoles}. */
    Optional<String> roles();
}
