package io.pgbaton.cli.check;

import io.pgbaton.check.PatroniAccess;
import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.tls.TlsFiles;
import io.pgbaton.cluster.tls.UnusablePem;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code pgbaton check} for connecting to Patroni's REST API; a mixin. */
final class PatroniOptions {

    @Option(
            names = "--patroni",
            paramLabel = "URL",
            description =
                    "Query Patroni's REST API at this URL (default: port 8008 of the servers).")
    private @Nullable String url;

    @Option(
            names = "--patroni-cacert",
            paramLabel = "FILE",
            description =
                    "Verify Patroni's REST API with the CA certificates in FILE (default: the system's CAs).")
    private @Nullable Path authority;

    @Option(
            names = "--patroni-cert",
            paramLabel = "FILE",
            description = "Authenticate to Patroni's REST API with the client certificate in FILE.")
    private @Nullable Path certificate;

    @Option(
            names = "--patroni-key",
            paramLabel = "FILE",
            description =
                    "Read the private key for --patroni-cert from FILE (default: the certificate's file).")
    private @Nullable Path key;

    /**
     * @throws UsageException if the URL or one of the files cannot be used
     */
    PatroniAccess access() {
        if (key != null && certificate == null) {
            throw new UsageException("--patroni-key needs --patroni-cert");
        }
        TlsFiles tls = new TlsFiles(authority, certificate, key == null ? certificate : key);
        boolean secured = !tls.equals(TlsFiles.NONE);
        try {
            if (secured) {
                tls.context();
            }
            return new PatroniAccess(url == null ? null : address(url, secured), tls);
        } catch (UnusablePem e) {
            throw new UsageException(
                    "cannot use the TLS files for Patroni's API: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new UsageException(
                    "--patroni: " + e.getMessage() + "; use a URL such as https://db1:8008");
        }
    }

    private static ServerAddress address(String text, boolean secured) {
        ServerAddress address =
                ServerAddress.parseHttp(
                        secured && !text.contains("://") ? "https://" + text : text);
        if (secured && address.scheme().equals("http")) {
            throw new IllegalArgumentException("certificates are given, but the URL has http://");
        }
        return address;
    }
}
