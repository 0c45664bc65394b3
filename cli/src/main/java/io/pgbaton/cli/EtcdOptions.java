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
                    "The certificates that sign etcd's, for https:// members (environment:"
                            + " PGBATON_ETCD_TLS_AUTHORITY; default: the system's).")
    private @Nullable Path authority;

    @Option(
            names = "--etcd-cert",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:PGBATON_ETCD_TLS_CERTIFICATE" + UNSET,
            showDefaultValue = Visibility.NEVER,
            description =
                    "This client's certificate, where etcd asks for one (environment:"
                            + " PGBATON_ETCD_TLS_CERTIFICATE).")
    private @Nullable Path certificate;

    @Option(
            names = "--etcd-key",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:PGBATON_ETCD_TLS_KEY" + UNSET,
            showDefaultValue = Visibility.NEVER,
            description = "Its private key (environment: PGBATON_ETCD_TLS_KEY).")
    private @Nullable Path key;

    @Option(
            names = "--etcd-user",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            defaultValue = "${env:PGBATON_ETCD_USER" + UNSET,
            showDefaultValue = Visibility.NEVER,
            description =
                    "Who logs in, where etcd asks for a password (environment: PGBATON_ETCD_USER).")
    private @Nullable String user;

    @Option(
            names = "--etcd-password-file",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:PGBATON_ETCD_PASSWORD_FILE" + UNSET,
            showDefaultValue = Visibility.NEVER,
            description =
                    "The file with that user's password (environment: PGBATON_ETCD_PASSWORD_FILE).")
    private @Nullable Path passwordFile;

    /**
     * Returns the TLS files and credentials that the options specify.
     *
     * @throws WrongUsage if only one option of a required pair is given
     */
    EtcdAccess access() {
        if ((certificate == null) != (key == null)) {
            throw new WrongUsage("--etcd-cert and --etcd-key are given together");
        }
        TlsFiles tls = new TlsFiles(authority, certificate, key);
        if (user == null && passwordFile == null) {
            return new EtcdAccess(tls, null);
        }
        if (user == null || passwordFile == null) {
            throw new WrongUsage("--etcd-user and --etcd-password-file are given together");
        }
        return new EtcdAccess(tls, new EtcdUser(user, passwordFile));
    }
}
