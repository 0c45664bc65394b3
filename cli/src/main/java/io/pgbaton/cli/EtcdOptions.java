package io.pgbaton.cli;

import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.access.EtcdUser;
import io.pgbaton.cluster.tls.TlsFiles;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The TLS and authentication options for etcd. Their environment variables are named after the
 * corresponding settings of the services.
 */
final class EtcdOptions {

    private static final String UNSET = ":-" + Option.NULL_VALUE + "}";

    @Option(
            names = "--etcd-cacert",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:PGBATON_ETCD_TLS_AUTHORITY" + UNSET,
            showDefaultValue = Visibility.NEVER,
            description =
                    "Verify https:// etcd members with the CA certificates in FILE (environment:"
                            + " PGBATON_ETCD_TLS_AUTHORITY; default: the system's CAs).")
    private @Nullable Path authority;

    @Option(
            names = "--etcd-cert",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:PGBATON_ETCD_TLS_CERTIFICATE" + UNSET,
            showDefaultValue = Visibility.NEVER,
            description =
                    "Authenticate to etcd with the client certificate in FILE (environment:"
                            + " PGBATON_ETCD_TLS_CERTIFICATE).")
    private @Nullable Path certificate;

    @Option(
            names = "--etcd-key",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:PGBATON_ETCD_TLS_KEY" + UNSET,
            showDefaultValue = Visibility.NEVER,
            description =
                    "Read the private key for --etcd-cert from FILE (environment: PGBATON_ETCD_TLS_KEY).")
    private @Nullable Path key;

    @Option(
            names = "--etcd-user",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            defaultValue = "${env:PGBATON_ETCD_USER" + UNSET,
            showDefaultValue = Visibility.NEVER,
            description = "Log in to etcd as this user (environment: PGBATON_ETCD_USER).")
    private @Nullable String user;

    @Option(
            names = "--etcd-password-file",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:PGBATON_ETCD_PASSWORD_FILE" + UNSET,
            showDefaultValue = Visibility.NEVER,
            description =
                    "Read the password of --etcd-user from FILE (environment: PGBATON_ETCD_PASSWORD_FILE).")
    private @Nullable Path passwordFile;

    /**
     * Returns the TLS files and credentials that the options specify.
     *
     * @throws UsageException if only one option of a required pair is given
     */
    EtcdAccess access() {
        if ((certificate == null) != (key == null)) {
            throw new UsageException("--etcd-cert and --etcd-key must be given together");
        }
        TlsFiles tls = new TlsFiles(authority, certificate, key);
        if (user == null && passwordFile == null) {
            return new EtcdAccess(tls, null);
        }
        if (user == null || passwordFile == null) {
            throw new UsageException("--etcd-user and --etcd-password-file must be given together");
        }
        return new EtcdAccess(tls, new EtcdUser(user, passwordFile));
    }
}
