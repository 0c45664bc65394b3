package io.pgbaton.lab.gateway;

import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.store.Json;
import io.pgbaton.lab.host.Commands;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A real identity provider on the loopback address. Its realm has the users {@code ann} (group
 * {@code dba}) and {@code guest} (no group), whose passwords are their names, and the clients
 * {@code pgbaton} and {@code other}.
 */
final class Keycloak implements AutoCloseable {

    /** The Maven profile {@code keycloak} downloads this file. */
    static final Path DISTRIBUTION = Path.of("target/keycloak.tar.gz");

    static final String ISSUER = "http://127.0.0.89:8180/realms/lab";

    /** Contains characters that have a meaning in configuration values. */
    static final String CLIENT_SECRET = "lab-${secret}$1";

    /** The lifetime of tokens, short enough for a test to outlast one. */
    private static final int TOKEN_SECONDS = 30;

    private static final String CLIENT =
            """
            {"clientId": "%1$s", "secret": "%2$s", "directAccessGrantsEnabled": true, "redirectUris": ["%3$ssign-in-oidc"],
             "attributes": {"pkce.code.challenge.method": "S256"},
             "protocolMappers": [
               {"name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper",
                "config": {"claim.name": "groups", "full.path": "false", "id.token.claim": "true", "access.token.claim": "true"}},
               {"name": "audience", "protocol": "openid-connect", "protocolMapper": "oidc-audience-mapper",
                "config": {"included.client.audience": "%1$s", "access.token.claim": "true"}}]}
            """;

    /** The client {@code one-group}, whose tokens have the groups claim as a single string. */
    private static final String ONE_GROUP_CLIENT =
            """
            {"clientId": "one-group", "secret": "%s", "directAccessGrantsEnabled": true,
             "protocolMappers": [
              {"name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-hardcoded-claim-mapper",
               "config": {"claim.name": "groups", "claim.value": "former dba", "jsonType.label": "String", "access.token.claim": "true"}},
              {"name": "audience", "protocol": "openid-connect", "protocolMapper": "oidc-audience-mapper",
               "config": {"included.client.audience": "pgbaton", "access.token.claim": "true"}}]}
            """;

    private static final String USER =
            """
            {"username": "%1$s", "enabled": true, "email": "%1$s@example.org", "firstName": "%1$s", "lastName": "test", "groups": [%2$s],
             "credentials": [{"type": "password", "value": "%1$s"}]}
            """;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Process process;

    /** Unpacks Keycloak into the directory, starts it, and waits until it issues tokens. */
    Keycloak(Path home) throws IOException {
        Commands.run(
                "tar",
                "-xzf",
                DISTRIBUTION.toString(),
                "-C",
                home.toString(),
                "--strip-components=1");
        Files.writeString(
                Files.createDirectories(home.resolve("data/import")).resolve("lab-realm.json"),
                """
                {"realm": "lab", "enabled": true, "accessTokenLifespan": %d, "groups": [{"name": "dba"}], "clients": [%s, %s, %s], "users": [%s, %s]}
                """
                        .formatted(
                                TOKEN_SECONDS,
                                client("pgbaton"),
                                client("other"),
                                ONE_GROUP_CLIENT.formatted(CLIENT_SECRET),
                                USER.formatted("ann", "\"dba\""),
                                USER.formatted("guest", "")));
        URI issuer = URI.create(ISSUER);
        ProcessBuilder start =
                new ProcessBuilder(
                                home.resolve("bin/kc.sh").toString(),
                                "start-dev",
                                "--import-realm",
                                "--http-host=" + issuer.getHost(),
                                "--http-port=" + issuer.getPort())
                        .redirectErrorStream(true)
                        .redirectOutput(Path.of("target/keycloak.log").toFile());
        start.environment().put("JAVA_HOME", System.getProperty("java.home"));
        start.environment().put("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1");
        process = start.start();
        try {
            await().atMost(Duration.ofMinutes(5))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .failFast(() -> !process.isAlive())
                    .until(() -> !accessToken("pgbaton", "ann").isEmpty());
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private static String client(String id) {
        return CLIENT.formatted(id, CLIENT_SECRET, Console.URL);
    }

    /** Returns a new access token of a user, for the audience of one client. */
    String accessToken(String client, String user) throws IOException, InterruptedException {
        String form =
                "grant_type=password&client_id=%s&client_secret=%s&username=%s&password=%3$s"
                        .formatted(
                                client,
                                URLEncoder.encode(CLIENT_SECRET, StandardCharsets.UTF_8),
                                user);
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(ISSUER + "/protocol/openid-connect/token"))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(form))
                        .build();
        return Json.mapper()
                .readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body())
                .path("access_token")
                .asText();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
        http.close();
    }
}
