package io.pgbaton.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pgbaton.cluster.tls.TlsFiles;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EtcdAccessTest {

    private record Settings(Map<String, String> given) implements EtcdSettings, EtcdSettings.Tls {

        @Override
        public Tls tls() {
            return this;
        }

        @Override
        public Optional<Path> authority() {
            return path("authority");
        }

        @Override
        public Optional<Path> certificate() {
            return path("certificate");
        }

        @Override
        public Optional<Path> key() {
            return path("key");
        }

        @Override
        public Optional<String> user() {
            return Optional.ofNullable(given.get("user"));
        }

        @Override
        public Optional<Path> passwordFile() {
            return path("password-file");
        }

        private Optional<Path> path(String name) {
            return Optional.ofNullable(given.get(name)).map(Path::of);
        }
    }

    @Test
    void shouldUseTheGivenSettings() {
        Settings settings =
                new Settings(Map.of("authority", "/ca", "user", "pgbaton", "password-file", "/p"));

        assertThat(EtcdAccess.of(settings))
                .isEqualTo(
                        new EtcdAccess(
                                new TlsFiles(Path.of("/ca"), null, null),
                                new EtcdUser("pgbaton", Path.of("/p"))));
    }

    @Test
    void shouldRequireNoSettings() {
        assertThat(EtcdAccess.of(new Settings(Map.of()))).isEqualTo(EtcdAccess.OPEN);
    }

    @Test
    void shouldNameTheMissingSettingOfAPair() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EtcdAccess.of(new Settings(Map.of("key", "/k"))))
                .withMessageContaining("pgbaton.etcd.tls.certificate");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EtcdAccess.of(new Settings(Map.of("user", "pgbaton"))))
                .withMessageContaining("pgbaton.etcd.password-file");
    }
}
