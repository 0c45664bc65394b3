package io.pgbaton.cluster.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;

/** A self-signed certificate for 127.0.0.1, generated with the JDK's keytool. */
public final class NewCertificate {

    /** The password of the key store. */
    public static final char[] PASSWORD = "changeit".toCharArray();

    private static final String ALIAS = "server";

    private final Path directory;
    private final String name;
    private final KeyStore store;

    public NewCertificate(Path directory, String name)
            throws IOException, InterruptedException, GeneralSecurityException {
        this.directory = directory;
        this.name = name;
        Path file = directory.resolve(name + ".p12");
        Process keytool =
                new ProcessBuilder(
                                List.of(
                                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                                .toString(),
                                        "-genkeypair",
                                        "-alias",
                                        ALIAS,
                                        "-keyalg",
                                        "EC",
                                        "-dname",
                                        "CN=" + name,
                                        "-ext",
                                        "san=ip:127.0.0.1",
                                        "-storetype",
                                        "PKCS12",
                                        "-storepass",
                                        new String(PASSWORD),
                                        "-keystore",
                                        file.toString()))
                        .redirectErrorStream(true)
                        .start();
        String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (keytool.waitFor() != 0) {
            throw new IOException(output);
        }
        store = KeyStore.getInstance("PKCS12");
        try (InputStream made = Files.newInputStream(file)) {
            store.load(made, PASSWORD);
        }
    }

    public KeyStore store() {
        return store;
    }

    /** Writes the certificate to a PEM file, and returns its path. */
    public Path certificate() throws IOException, GeneralSecurityException {
        return pem("CERTIFICATE", ".crt", store.getCertificate(ALIAS).getEncoded());
    }

    /** Writes the private key to a PEM file, and returns its path. */
    public Path key() throws IOException, GeneralSecurityException {
        return pem("PRIVATE KEY", ".key", store.getKey(ALIAS, PASSWORD).getEncoded());
    }

    private Path pem(String what, String ending, byte[] content) throws IOException {
        String text =
                "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                        .formatted(
                                what,
                                Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                                        .encodeToString(content));
        return Files.writeString(directory.resolve(name + ending), text);
    }
}
