package io.pgbaton.cluster.access;

import io.pgbaton.cluster.tls.TlsFiles;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The TLS files and token with which a client calls the HTTP endpoints of pgbaton's services.
 *
 * @param tls the TLS files for services that use HTTPS
 * @param tokenFile the file with the bearer token, or null to send none
 */
public record HttpAccess(TlsFiles tls, @Nullable Path tokenFile) {

    /** Access without a token, trusting the system's certificate authorities. */
    public static final HttpAccess OPEN = new HttpAccess(TlsFiles.NONE, null);

    /** Returns the HTTP client access that a service's settings describe. */
    public static HttpAccess of(HttpSettings settings) {
        return new HttpAccess(
                new TlsFiles(settings.tls().authority().orElse(null), null, null),
                settings.tokenFile().orElse(null));
    }
}
