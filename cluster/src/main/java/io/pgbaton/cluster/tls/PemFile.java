package io.pgbaton.cluster.tls;

import io.pgbaton.cluster.text.UserFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads PEM files. */
final class PemFile {

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    private PemFile() {}

    /**
     * All certificates of a file, in its order.
     *
     * @throws UnusablePem when it cannot be read or holds none
     */
    static List<X509Certificate> certificates(Path file) {
        try {
            List<X509Certificate> found =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(
                                    new ByteArrayInputStream(certificatesOnly(read(file))))
                            .stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (found.isEmpty()) {
                throw new UnusablePem(file, "holds no certificate");
            }
            return found;
        } catch (CertificateException e) {
            throw new UnusablePem(file, "holds no certificates in PEM (" + e.getMessage() + ")");
        }
    }

    /**
     * The private key of a file.
     *
     * @throws UnusablePem when it cannot be read or holds none
     */
    static PrivateKey key(Path file) {
        return key(file, null);
    }

    /** The same for a key that may be encrypted; the passphrase is null if none was given. */
    static PrivateKey key(Path file, @Nullable String passphrase) {
        return PrivateKeys.decode(file, read(file), passphrase);
    }

    /**
     * All certificate revocation lists of a file.
     *
     * @throws UnusablePem when it cannot be read or holds none
     */
    static List<X509CRL> revocationLists(Path file) {
        try {
            List<X509CRL> found =
                    CertificateFactory.getInstance("X.509")
                            .generateCRLs(new ByteArrayInputStream(read(file)))
                            .stream()
                            .map(X509CRL.class::cast)
                            .toList();
            if (found.isEmpty()) {
                throw new UnusablePem(file, "holds no certificate revocation list");
            }
            return found;
        } catch (CertificateException | CRLException e) {
            throw new UnusablePem(
                    file, "holds no certificate revocation list (" + e.getMessage() + ")");
        }
    }

    /** Leaves out a key that is in the same file, which Java would take for a certificate. */
    private static byte[] certificatesOnly(byte[] content) {
        String blocks =
                CERTIFICATE
                        .matcher(new String(content, StandardCharsets.US_ASCII))
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining("\n"));
        return blocks.isEmpty() ? content : blocks.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] read(Path file) {
        try {
            return content(file);
        } catch (NoSuchFileException e) {
            throw new UnusablePem(file, "does not exist");
        } catch (AccessDeniedException e) {
            throw new UnusablePem(file, "may not be read by this user");
        } catch (IOException e) {
            throw new UnusablePem(file, "cannot be read (" + e.getMessage() + ")");
        }
    }

    private static byte[] content(Path file) throws IOException {
        try {
            return UserFile.read(file).getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            // Certificates may come without PEM around them (DER).
            return Files.readAllBytes(file);
        }
    }
}
