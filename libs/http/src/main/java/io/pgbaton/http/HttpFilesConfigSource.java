package io.pgbaton.http;

import io.pgbaton.cluster.tls.ServerPair;
import io.pgbaton.cluster.tls.UnusablePem;
import io.pgbaton.connect.http.Token;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.PropertiesConfigSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Validates the files named under {@code pgbaton.http} before the service starts, so that a problem
 * is reported in a single line. If a certificate is set, this class configures Quarkus to serve
 * HTTPS on the port that otherwise serves HTTP.
 */
public final class HttpFilesConfigSource implements ConfigSourceFactory {

    private static final String CERTIFICATE = "pgbaton.http.tls.certificate";
    private static final String KEY = "pgbaton.http.tls.key";
    private static final String TOKEN = "pgbaton.http.token-file";

    /**
     * The priority of this configuration source: lower than application.properties and all user
     * settings.
     */
    private static final int ORDINAL = 200;

    @Override
    public Iterable<ConfigSource> getConfigSources(ConfigSourceContext context) {
        String token = context.getValue(TOKEN).getValue();
        String certificate = context.getValue(CERTIFICATE).getValue();
        String key = context.getValue(KEY).getValue();
        if ((certificate == null) != (key == null)) {
            throw refused(CERTIFICATE + " and " + KEY + " must be set together");
        }
        try {
            if (token != null) {
                new Token(Path.of(token));
            }
            if (certificate == null || key == null) {
                return List.of();
            }
            ServerPair.read(Path.of(certificate), Path.of(key));
        } catch (UnusablePem e) {
            throw refused(CERTIFICATE + ", " + KEY + ": " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw refused(TOKEN + ": " + e.getMessage());
        }
        return List.of(
                new PropertiesConfigSource(
                        Map.of(
                                "quarkus.tls.key-store.pem.pgbaton.cert",
                                certificate,
                                "quarkus.tls.key-store.pem.pgbaton.key",
                                key,
                                "quarkus.http.insecure-requests",
                                "disabled",
                                "quarkus.http.ssl-port",
                                "${quarkus.http.port}"),
                        "pgbaton.http",
                        ORDINAL));
    }

    private static ConfigValidationException refused(String why) {
        return new ConfigValidationException(
                new ConfigValidationException.Problem[] {
                    new ConfigValidationException.Problem(why)
                });
    }
}
