package io.pgbaton.gateway.access;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.Hosts;
import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.operations.access.Sha256;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.PropertiesConfigSource;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Validates the settings under {@code pgbaton.oidc} before the gateway starts, and translates them
 * to those of Quarkus.
 */
public final class OidcConfigSource implements ConfigSourceFactory {

    /**
     * The priority of this configuration source: lower than application.properties and all user
     * settings.
     */
    private static final int ORDINAL = 200;

    @Override
    public Iterable<ConfigSource> getConfigSources(ConfigSourceContext context) {
        try {
            Map<String, String> settings =
                    translate(name ->
                            Optional.ofNullable(context.getValue("pgbaton." + name).getValue())
                                    .filter(value -> !value.isBlank()));
            return List.of(new PropertiesConfigSource(settings, "pgbaton.oidc", ORDINAL));
        } catch (IllegalArgumentException e) {
            throw new ConfigValidationException(
                    new ConfigValidationException.Problem[] {
                        new ConfigValidationException.Problem(e.getMessage())
                    });
        }
    }

    /**
     * Returns the settings for Quarkus.
     *
     * @param setting looks up a setting by its name below {@code pgbaton}
     * @throws IllegalArgumentException if a setting is missing or invalid
     */
    static Map<String, String> translate(Function<String, Optional<String>> setting) {
        if (Stream.of("issuer", "client-id", "client-secret-file", "roles")
                .allMatch(name -> setting.apply("oidc." + name).isEmpty())) {
            return Map.of("quarkus.oidc.tenant-enabled", "false");
        }
        String issuer = required(setting, "issuer", OidcConfigSource::checkedIssuer);
        String client = required(setting, "client-id", id -> id);
        String secret =
                required(
                        setting,
                        "client-secret-file",
                        file -> PasswordFile.read(Path.of(file), "client secret"));
        required(setting, "roles", GroupRoles::parse);
        Map<String, String> quarkus = new HashMap<>();
        quarkus.put("quarkus.oidc.tenant-enabled", "true");
        quarkus.put("quarkus.oidc.auth-server-url", issuer);
        quarkus.put("quarkus.oidc.client-id", client);
        quarkus.put("quarkus.oidc.token.audience", client);
        // An unescaped dollar sign would begin a reference to another setting.
        quarkus.put("quarkus.oidc.credentials.secret", secret.replace("$", "\\$"));
        // All gateways derive the same keys, so each accepts the cookies of the others.
        quarkus.put(
                "quarkus.oidc.token-state-manager.encryption-secret",
                Sha256.of("session " + secret));
        quarkus.put("quarkus.oidc.authentication.state-secret", Sha256.of("state " + secret));
        String claim = setting.apply("oidc.groups-claim").orElse("groups");
        quarkus.put("quarkus.oidc.roles.role-claim-path", claim);
        if (!claim.equals("scope") && !claim.equals("scp")) {
            // A claim that is one string names one group. This regular expression never matches.
            quarkus.put("quarkus.oidc.roles.role-claim-separator", "(?!)");
        }
        quarkus.put(
                "quarkus.oidc.authentication.scopes",
                setting.apply("oidc.scopes").orElse("profile"));
        String proxied = setting.apply("behind-tls-proxy").orElse("false");
        quarkus.put("quarkus.oidc.authentication.force-redirect-https-scheme", proxied);
        quarkus.put("quarkus.oidc.authentication.cookie-force-secure", proxied);
        setting.apply("oidc.ca-file")
                .ifPresent(file -> {
                    quarkus.put("quarkus.tls.oidc.trust-store.pem.certs", file);
                    quarkus.put("quarkus.oidc.tls.tls-configuration-name", "oidc");
                });
        return quarkus;
    }

    private static <T> T required(
            Function<String, Optional<String>> setting, String name, Function<String, T> parser) {
        String value =
                setting.apply("oidc." + name)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "pgbaton.oidc."
                                                + name
                                                + " is required for single sign-on; see docs/install/security.md"));
        try {
            return parser.apply(value);
        } catch (IllegalArgumentException | UnusablePasswordFile e) {
            throw new IllegalArgumentException("pgbaton.oidc." + name + ": " + e.getMessage(), e);
        }
    }

    private static String checkedIssuer(String url) {
        ServerAddress address = ServerAddress.parse(url);
        if (!address.scheme().equals("https")
                && !(address.scheme().equals("http") && Hosts.loopback(address.host()))) {
            throw new IllegalArgumentException(
                    "the URL must begin with https://, unless it has a loopback address");
        }
        return url;
    }
}
