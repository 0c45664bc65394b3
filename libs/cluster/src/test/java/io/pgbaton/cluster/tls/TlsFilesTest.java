package io.pgbaton.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsFilesTest {

    private @TempDir Path directory;

    @Test
    void shouldReportAMissingCaFile() {
        Path missing = directory.resolve("ca.crt");

        assertThatExceptionOfType(UnusablePem.class)
                .isThrownBy(() -> new TlsFiles(missing, null, null).trustManager())
                .withMessage(missing + " does not exist");
    }

    @Test
    void shouldReportACaFileThatIsNotACertificate() throws IOException {
        Path other = Files.writeString(directory.resolve("ca.crt"), "password\n");

        assertThatExceptionOfType(UnusablePem.class)
                .isThrownBy(() -> new TlsFiles(other, null, null).trustManager())
                .withMessageContaining(other + " contains no certificate");
    }

    /**
     * Companies add their own CAs to the system trust store, because a Java upgrade removes those
     * added to Java's.
     */
    @Test
    void shouldTrustTheSystemCasIfNoCaIsConfigured() throws Exception {
        // Given
        Path own = new NewCertificate(directory, "own").certificate();
        Path other = new NewCertificate(directory, "other").certificate();
        X509Certificate[] shown = PemFile.certificates(own).toArray(X509Certificate[]::new);

        // When
        ServerTrust trust = new ServerTrust(null, () -> Optional.of(own));
        ServerTrust foreign = new ServerTrust(null, () -> Optional.of(other));
        ServerTrust named = new ServerTrust(other, () -> Optional.of(own));

        // Then
        assertThatCode(() -> trust.checkServerTrusted(shown, "EC")).doesNotThrowAnyException();
        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() -> foreign.checkServerTrusted(shown, "EC"));
        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() -> named.checkServerTrusted(shown, "EC"));
    }

    /** PowerShell saves files as UTF-16. */
    @Test
    void shouldReadCertificatesInUtf16() throws Exception {
        // Given
        Path pem = new NewCertificate(directory, "own").certificate();
        Files.write(pem, ("\ufeff" + Files.readString(pem)).getBytes(StandardCharsets.UTF_16LE));

        // When, Then
        assertThat(PemFile.certificates(pem)).hasSize(1);
    }

    @Test
    void shouldExplainHowToConvertAKeyWithTraditionalEncryption() throws IOException {
        Path key =
                Files.writeString(
                        directory.resolve("old.key"),
                        "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n\nMII=\n-----END RSA PRIVATE KEY-----\n");

        assertThatExceptionOfType(UnusablePem.class)
                .isThrownBy(() -> PemFile.key(key))
                .withMessageContaining("openssl pkcs8 -topk8 -nocrypt");
    }

    @Test
    void shouldReadAKeyAndItsCertificateFromOneFile() throws Exception {
        // Given
        NewCertificate own = new NewCertificate(directory, "own");
        Path both =
                Files.writeString(
                        directory.resolve("both.pem"),
                        Files.readString(own.key()) + Files.readString(own.certificate()));

        // When, Then
        assertThat(ServerPair.read(both, both).chain()).hasSize(1);
    }

    @Test
    void shouldRefuseEveryTruncationOfAKey() throws Exception {
        // Given
        byte[] whole = PemFile.key(new NewCertificate(directory, "own").key()).getEncoded();

        // When, Then
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatExceptionOfType(UnusablePem.class)
                    .isThrownBy(() -> PrivateKeys.decode(directory, part, null));
        }
    }

    @Test
    void shouldRefuseACertificateWithoutItsKey() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TlsFiles(null, directory.resolve("a.crt"), null));
    }
}
