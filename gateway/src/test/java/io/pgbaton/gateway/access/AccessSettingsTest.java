package io.pgbaton.gateway.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.operations.access.AccessRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessSettingsTest {

    @Test
    void shouldGrantTheHighestRoleOfAUsersGroups() {
        GroupRoles roles =
                GroupRoles.parse("staff=viewer, /teams/shop a=operator@orders,dba = admin@orders,");
        assertThat(roles.of(Set.of("staff", "/teams/shop a", "dba")))
                .isEqualTo(Map.of("*", AccessRole.VIEWER, "orders", AccessRole.ADMIN));
        assertThat(roles.of(Set.of("admin"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "issuer, http://id.example.org, https://",
        "issuer, id.example.org, https://",
        "client-id, , is required",
        "client-secret-file, missing, does not exist",
        "roles, dba=root, GROUP=ROLE",
        "roles, dba=admin@, GROUP=ROLE",
        "roles, , is required"
    })
    void shouldNameTheInvalidSetting(
            String name, @Nullable String value, String expected, @TempDir Path directory)
            throws IOException {
        // Given
        Path secret = Files.writeString(Files.createTempFile(directory, "secret", ""), "secret");
        Map<String, @Nullable String> settings = new HashMap<>();
        settings.putAll(
                Map.of(
                        "oidc.issuer",
                        "https://id.example.org",
                        "oidc.client-id",
                        "pgbaton",
                        "oidc.client-secret-file",
                        secret.toString(),
                        "oidc.roles",
                        "dba=admin"));
        settings.put("oidc." + name, value);

        // When, Then
        assertThatThrownBy(() ->
                        OidcConfigSource.translate(key -> Optional.ofNullable(settings.get(key))))
                .hasMessageStartingWith("pgbaton.oidc." + name)
                .hasMessageContaining(expected);
    }

    @Test
    void shouldAcceptOperationsOverPlainHttpOnlyFromLoopback() {
        WriteGuard.requireSecure(true, "192.0.2.1");
        WriteGuard.requireSecure(false, "0:0:0:0:0:0:0:1");
        assertThatThrownBy(() -> WriteGuard.requireSecure(false, "192.0.2.1"))
                .hasMessageContaining("HTTPS");
    }
}
