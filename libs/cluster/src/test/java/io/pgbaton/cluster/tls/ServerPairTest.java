package io.pgbaton.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerPairTest {

    private @TempDir Path directory;

    @Test
    void shouldAcceptACertificateOnlyWithItsOwnKey() throws Exception {
        // Given
        NewCertificate own = new NewCertificate(directory, "own");
        Path certificate = own.certificate();
        Path key = own.key();
        Path other = new NewCertificate(directory, "other").key();

        // When
        ServerPair read = ServerPair.read(certificate, key);

        // Then
        assertThat(read).isEqualTo(ServerPair.read(certificate, key)).hasToString("CN=own");
        assertThatExceptionOfType(UnusablePem.class)
                .isThrownBy(() -> ServerPair.reread(certificate, other, read))
                .withMessage(other + " does not match the certificate in " + certificate);
    }
}
