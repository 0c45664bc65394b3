package io.pgbaton.gateway.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.tls.NewCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RereadingSslEnginesTest {

    @Test
    void shouldUseAReplacedFileAndKeepItWhileTheNextIsUnusable(@TempDir Path directory)
            throws Exception {
        // Given
        Path file = new NewCertificate(directory, "first").certificate();
        try (RereadingSslEngines engines = new RereadingSslEngines()) {
            engines.configure(
                    new ConfigDef()
                            .withClientSslSupport()
                            .parse(
                                    Map.of(
                                            "ssl.truststore.type",
                                            "PEM",
                                            "ssl.truststore.location",
                                            file.toString())));

            for (String content :
                    new String[] {
                        Files.readString(new NewCertificate(directory, "second").certificate()),
                        "damaged"
                    }) {
                // When
                Files.writeString(file, content);
                engines.createClientSslEngine("kafka", 9092, "https");

                // Then
                assertThat(onlyCertificate(engines.truststore())).contains("CN=second");
            }
        }
    }

    private static String onlyCertificate(KeyStore store) throws KeyStoreException {
        return store.getCertificate(store.aliases().nextElement()).toString();
    }
}
