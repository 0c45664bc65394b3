package io.pgbaton.cli;

import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.cluster.tls.TlsFiles;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The TLS and token options for the gateway and the health-monitors, analogous to {@link
 * EtcdOptions}.
 */
final class HttpOptions {

    private static final String UNSET = ":-" + Option.NULL_VALUE + "}";

    @Option(
            names = "--http-cacert",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:PGBATON_HTTP_TLS_AUTHORITY" + UNSET,
            showDefaultValue = Visibility.NEVER,
            description =
                    "Verify the gateway and the health-monitors with the CA certificates in FILE"
                            + " (environment: PGBATON_HTTP_TLS_AUTHORITY; default: the system's CAs).")
    private @Nullable Path authority;

    @Option(
            names = "--http-token-file",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:PGBATON_HTTP_TOKEN_FILE" + UNSET,
            showDefaultValue = Visibility.NEVER,
            description =
                    "Authenticate to the gateway or the health-monitors with the token in FILE (environment:"
                            + " PGBATON_HTTP_TOKEN_FILE).")
    private @Nullable Path tokenFile;

    HttpAccess access() {
        return new HttpAccess(new TlsFiles(authority, null, null), tokenFile);
    }
}
