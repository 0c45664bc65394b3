package io.pgbaton.operator;

import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.cluster.tls.TlsFiles;
import io.pgbaton.operator.pki.Authority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/** The files with which the operator connects to etcd and the health-monitors. */
final class OwnCredentials {

    private static final String TOKEN = "token";

    private final Path directory;

    OwnCredentials() {
        try {
            this.directory = Files.createTempDirectory("pgbaton-operator");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the files that have changed. */
    void update(Map<String, String> certificate, String token) {
        certificate.forEach(this::write);
        write(TOKEN, token);
    }

    EtcdAccess etcd() {
        return new EtcdAccess(
                new TlsFiles(
                        directory.resolve(Authority.CA),
                        directory.resolve(Authority.CERTIFICATE),
                        directory.resolve(Authority.KEY)),
                null);
    }

    HttpAccess http() {
        return new HttpAccess(
                new TlsFiles(directory.resolve(Authority.CA), null, null),
                directory.resolve(TOKEN));
    }

    private void write(String name, String content) {
        Path file = directory.resolve(name);
        try {
            if (!Files.exists(file) || !Files.readString(file).equals(content)) {
                // A temporary file can be read only by its owner.
                Files.move(
                        Files.writeString(Files.createTempFile(directory, name, ""), content),
                        file,
                        StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
