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
     * Returns all certificates in a file, in file order.
     *
     * @throws UnusablePem if the file cannot be read or contains no certificate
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
                throw new UnusablePem(file, "contains no certificate");
            }
            return found;
        } catch (CertificateException e) {
            throw new UnusablePem(
                    file, "contains no certificate in valid PEM format (" + e.getMessage() + ")");
        }
    }

    /**
     * Returns the private key in a file.
     *
     * @throws UnusablePem if the file cannot be read or contains no key
     */
    static PrivateKey key(Path file) {
        return key(file, null);
    }

    /**
     * Returns the private key in a file, decrypting it if necessary. The passphrase is null if none
     * was given.
     */
    static PrivateKey key(Path file, @Nullable String passphrase) {
        return PrivateKeys.decode(file, read(file), passphrase);
    }

    /**
     * Returns all certificate revocation lists in a file.
     *
     * @throws UnusablePem if the file cannot be read or contains no such list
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
                throw new UnusablePem(file, "contains no certificate revocation list");
            }
            return found;
        } catch (CertificateException | CRLException e) {
            throw new UnusablePem(
                    file, "contains no certificate revocation list (" + e.getMessage() + ")");
        }
    }

    /**
     * Extracts the certificate blocks, because Java would try to parse a key in the same file as a
     * certificate.
     */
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
            throw new UnusablePem(file, "cannot be read by this user (permission denied)");
        } catch (IOException e) {
            throw new UnusablePem(file, "cannot be read (" + e.getMessage() + ")");
        }
    }

    private static byte[] content(Path file) throws IOException {
        try {
            return UserFile.read(file).getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            // The file is binary, so it may be a certificate in DER format.
            return Files.readAllBytes(file);
        }
    }
}
