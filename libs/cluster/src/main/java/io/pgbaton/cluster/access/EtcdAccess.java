package io.pgbaton.cluster.access;

import io.pgbaton.cluster.tls.TlsFiles;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The TLS files and credentials with which a client connects to etcd.
 *
 * @param tls the TLS files for {@code https} endpoints
 * @param user the etcd user, or null to connect without password authentication
 */
public record EtcdAccess(TlsFiles tls, @Nullable EtcdUser user) {

    /** Access without credentials, trusting the system's certificate authorities. */
    public static final EtcdAccess OPEN = new EtcdAccess(TlsFiles.NONE, null);

    /**
     * Returns the etcd access that a service's settings describe.
     *
     * @throws IllegalArgumentException if only one of certificate and key, or only one of user and
     *     password file, is set
     */
    public static EtcdAccess of(EtcdSettings settings) {
        EtcdSettings.Tls tls = settings.tls();
        return new EtcdAccess(
                files(
                        tls.authority().orElse(null),
                        tls.certificate().orElse(null),
                        tls.key().orElse(null)),
                user(settings.user(), settings.passwordFile()));
    }

    private static TlsFiles files(
            @Nullable Path authority, @Nullable Path certificate, @Nullable Path key) {
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException(
                    "pgbaton.etcd.tls.certificate and pgbaton.etcd.tls.key must be set together");
        }
        return new TlsFiles(authority, certificate, key);
    }

    private static @Nullable EtcdUser user(Optional<String> name, Optional<Path> passwordFile) {
        if (name.isPresent() != passwordFile.isPresent()) {
            throw new IllegalArgumentException(
                    "pgbaton.etcd.user and pgbaton.etcd.password-file must be set together");
        }
        return name.map(known -> new EtcdUser(known, passwordFile.orElseThrow())).orElse(null);
    }
}
