package io.pgbaton.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.ConnectionStringLogin;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.connect.postgres.LibpqDialer;
import io.pgbaton.lab.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that, given the same connection parameters, psql and {@code pgbaton check} either open
 * equivalent sessions or both fail.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PsqlParityIT {

    private static final String PSQL = UnmanagedServer.programs(17).resolve("psql").toString();

    private static final String WHO =
            """
            select concat_ws(' ', current_user, current_database(),
                     case when inet_client_addr() is null then 'socket' else coalesce(version, 'plain') end)
              from pg_stat_ssl where pid = pg_backend_pid()\
            """;

    private static final String HBA =
            """
            local all all peer
            hostssl all certified all cert
            host all certified all reject
            hostnossl all unencrypted all scram-sha-256
            host all unencrypted all reject
            hostssl all encrypted all scram-sha-256
            host all encrypted all reject
            host all trusted all trust
            host all hashed all md5
            host all clear all password
            host postgres tenant all reject
            host all,replication all all scram-sha-256
            """;

    private static final String SERVICES =
            """
            [shop]
            user=watcher
            dbname=template1
            [strict]
            sslmode=verify-full
            sslrootcert=DIR/other.crt
            """;

    private @Nullable UnmanagedServers servers;
    private @Nullable UnmanagedServer primary;

    @BeforeAll
    void startServers() throws IOException {
        servers = UnmanagedServers.of(17);
        primary = servers.primary();
        servers.standby(primary);
        Path files = OpensslFiles.create(primary.file("tls"), "DNS:db_1.test,DNS:*.pool.test");
        Files.writeString(primary.file("data/pg_hba.conf"), HBA);
        primary.sql(
                """
                create role root login; create role certified login; create role trusted login;
                create role unencrypted login password %1$s; create role encrypted login password %1$s;
                create role clear login password %1$s; create role tenant login password %1$s in role pg_monitor;
                set password_encryption = md5; create role hashed login password %1$s
                """
                        .formatted(Sql.literal(UnmanagedServers.PASSWORD)),
                "create database tenant");
        primary.append(
                "postgresql.conf",
                "ssl_cert_file = '%s/server.crt'".formatted(files),
                "ssl_key_file = '%s/server.key'".formatted(files),
                "ssl_ca_file = '%s/ca.crt'".formatted(files));
        primary.set("ssl", "on");
        Commands.run("cp", "-r", files.toString(), primary.file("client").toString());
        Files.writeString(client().resolve(".pg_service.conf"), expanded(SERVICES));
        Files.writeString(
                client().resolve("pg_service.conf"), "[system]\nuser=app\n[shop]\nuser=no");
        Files.writeString(client().resolve("services"), "[shop]\nuser=encrypted\n");
        Files.writeString(
                client().resolve("pgpass"), "db_1.test:5432:*:app:" + UnmanagedServers.PASSWORD);
        Commands.run("chmod", "600", client().resolve("pgpass").toString());
    }

    @AfterAll
    void stopServers() {
        if (servers != null) {
            servers.close();
        }
    }

    /**
     * Connects with psql and with pgbaton's client, and compares the results.
     *
     * @param variables environment variables that add to or override PGHOST, PGUSER, PGDATABASE and
     *     PGPASSWORD
     * @param outcome the expected role, database and transport, or {@code !} followed by text that
     *     the error must contain
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    user=app | | app postgres TLSv1.3
                    postgresql://watcher@10.77.0.1/template1?sslmode=disable | | watcher template1 plain
                    postgresql:///template1?ssl=true | PGSSLMODE=disable | app template1 TLSv1.3
                    host=10.77.0.1,10.77.0.1 port=1,5432 | | app postgres TLSv1.3
                    user=hashed | | hashed postgres TLSv1.3
                    user=clear | | clear postgres TLSv1.3
                    user=trusted | PGPASSWORD= | trusted postgres TLSv1.3
                    user=app | PGPASSWORD= | !requires a password
                    password=wrong | | !password authentication failed
                    user=postgres | PGOPTIONS=-crole=watcher | watcher postgres TLSv1.3
                    host=DATA user=root sslmode=require | PGPASSWORD= | root postgres socket
                    host=DATA user=app | | !Peer authentication failed
                    host=DATA user=root requirepeer=postgres | | root postgres socket
                    host=DATA user=root | PGREQUIREPEER=nobody | !requirepeer
                    host=DIR | | !socket does not exist
                    user=unencrypted | | unencrypted postgres plain
                    user=unencrypted | PGREQUIRESSL=1 | !pg_hba.conf
                    user=encrypted sslmode=allow | | encrypted postgres TLSv1.3
                    host=10.77.0.2 sslmode=require | | !does not support TLS
                    service=shop | | watcher template1 TLSv1.3
                    user=app | PGSERVICE=shop | app template1 TLSv1.3
                    service=shop | PGSERVICEFILE=DIR/services | encrypted postgres TLSv1.3
                    service=system | PGUSER=no | app postgres TLSv1.3
                    user=app | PGSERVICE=strict PGSSLMODE=disable | !unknown authority
                    user=app | PGSERVICE=missing | !is not defined
                    service=shop | PGSERVICEFILE=DIR/missing | !does not exist
                    hostaddr=10.77.0.1 | PGHOST= | app postgres TLSv1.3
                    host=db_1.test passfile=DIR/pgpass | PGHOSTADDR=10.77.0.1 PGPASSWORD= | app postgres TLSv1.3
                    sslmode=verify-full sslrootcert=DIR/ca.crt | | app postgres TLSv1.3
                    host=db_1.test hostaddr=10.77.0.1 sslmode=verify-full sslrootcert=DIR/ca.crt | | app postgres TLSv1.3
                    host=a.pool.test hostaddr=10.77.0.1 sslmode=verify-full sslrootcert=DIR/ca.crt | | app postgres TLSv1.3
                    host=a.b.pool.test hostaddr=10.77.0.1 sslmode=verify-full sslrootcert=DIR/ca.crt | | !not for a.b.pool.test
                    host=wrong.test hostaddr=10.77.0.1 sslmode=verify-ca sslrootcert=DIR/ca.crt | | app postgres TLSv1.3
                    sslmode=require sslrootcert=DIR/other.crt | | !unknown authority
                    user=encrypted sslrootcert=DIR/other.crt | | !unknown authority
                    sslrootcert=system | | !unknown authority
                    sslmode=verify-ca sslrootcert=DIR/ca.crt sslcrl=DIR/empty.crl | | app postgres TLSv1.3
                    sslmode=verify-ca sslrootcert=DIR/ca.crt | PGSSLCRL=DIR/revoked.crl | !is revoked
                    sslmode=verify-ca sslrootcert=DIR/ca.crt sslcrldir=DIR/revoked | | !is revoked
                    sslmode=verify-ca sslrootcert=DIR/ca.crt sslcrl=DIR/other.crl | | !needs a current CRL
                    ssl_max_protocol_version=TLSv1.2 | | app postgres TLSv1.2
                    ssl_max_protocol_version=TLSv1.2 | PGSSLMINPROTOCOLVERSION=TLSv1.3 | !lower than
                    sslmode=require sslnegotiation=direct | | app postgres TLSv1.3
                    user=app | PGSSLNEGOTIATION=direct | !requires sslmode
                    channel_binding=require | | app postgres TLSv1.3
                    user=hashed | PGCHANNELBINDING=require | !without channel binding
                    user=clear channel_binding=require | | !without channel binding
                    user=trusted channel_binding=require | | !without channel binding
                    host=10.77.0.2 channel_binding=require | | !does not use TLS
                    channel_binding=disable | | app postgres TLSv1.3
                    channel_binding=required | | !channel_binding must be one of
                    require_auth=scram-sha-256 | | app postgres TLSv1.3
                    user=clear | PGREQUIREAUTH=scram-sha-256,md5 | !require_auth
                    user=hashed require_auth=!md5 | | !require_auth
                    user=trusted require_auth=!none | | !require_auth
                    user=trusted require_auth=!password | | trusted postgres TLSv1.3
                    user=app | PGGSSENCMODE=require | !GSSAPI
                    user=certified sslcert=DIR/rsa.crt sslkey=DIR/rsa.key | | certified postgres TLSv1.3
                    user=certified | PGSSLCERT=DIR/ec.crt PGSSLKEY=DIR/ec.key | certified postgres TLSv1.3
                    user=certified sslcert=DIR/rsa.crt sslkey=DIR/der.key | | certified postgres TLSv1.3
                    user=certified sslcert=DIR/both.pem sslkey=DIR/both.pem | | certified postgres TLSv1.3
                    user=certified sslcert=DIR/rsa.crt sslkey=DIR/encrypted.key sslpassword=sesame | | certified postgres TLSv1.3
                    sslmode=require sslcert=DIR/rsa.crt sslkey=DIR/encrypted.key sslpassword=no | | !passphrase
                    user=certified sslcert=DIR/rsa.crt sslkey=DIR/rsa.key sslcertmode=disable | | !certificate
                    user=app | PGSSLCERTMODE=require | !sslcertmode
                    """)
    void shouldConnectAsPsqlDoes(String parameters, @Nullable String variables, String outcome) {
        // Given
        Map<String, String> environment = environment(variables);
        String conninfo = expanded(parameters);

        // When
        CheckResult psql =
                CheckResult.of(List.of(PSQL, "-XAtw", "-c", WHO, conninfo), environment, "");
        String own = connect(conninfo, environment);

        // Then
        if (outcome.startsWith("!")) {
            assertThat(psql.status()).as(psql.out()).isEqualTo(2);
            assertThat(own).startsWith("!").contains(outcome.substring(1));
        } else {
            assertThat(psql.out().strip()).as(psql.err()).isEqualTo(outcome);
            assertThat(own).isEqualTo(outcome);
        }
    }

    @Test
    void shouldCheckWithoutAnyArgumentThroughTheDefaultSocket() {
        // Given
        List<String> sandbox = withSocketIn("/run/postgresql");

        // When
        CheckResult psql =
                CheckResult.of(command(sandbox, List.of(PSQL, "-XAtw", "-c", WHO)), Map.of(), "");
        CheckResult checked =
                CheckResult.of(check(sandbox), Map.of("PGPASSWORD", UnmanagedServers.PASSWORD), "");

        // Then
        assertThat(psql.out().strip()).as(psql.err()).isEqualTo("postgres postgres socket");
        assertThat(checked.outputAsLine())
                .as(checked.err())
                .startsWith("If 10.77.0.1 died now")
                .contains("/var/run/postgresql/.s.PGSQL.5432", "db2: ssl is 'off'")
                .doesNotContain("has no line for replication");
    }

    @Test
    void shouldFindTheSocketOfASourceBuildAndReportWhatTheStandbyNeeds() {
        // When
        CheckResult checked = CheckResult.of(check(withSocketIn("/tmp")), Map.of(), "");

        // Then
        assertThat(checked.outputAsLine())
                .as(checked.err())
                .contains("/tmp/.s.PGSQL.5432", "requires a password", "-W, PGPASSWORD");
        assertThat(checked.status()).isEqualTo(3);
    }

    /**
     * The role is not allowed to connect to the database postgres, which the check uses by default.
     */
    @Test
    void shouldSupportPsqlsOptionsPasswordPromptAndDefaultDatabase() {
        // Given
        List<String> noTerminal = List.of("setsid", "--wait");
        String[] options = {"-h", "10.77.0.1", "-p", "5432", "-U", "tenant", "-W"};
        String typed = UnmanagedServers.PASSWORD + "\n";

        // When
        CheckResult psql =
                CheckResult.of(
                        command(noTerminal, List.of(PSQL, "-XAt", "-c", WHO), options),
                        Map.of(),
                        typed);
        CheckResult checked = CheckResult.of(check(noTerminal, options), Map.of(), typed);

        // Then
        assertThat(psql.out().strip()).as(psql.err()).isEqualTo("tenant tenant TLSv1.3");
        assertThat(checked.outputAsLine())
                .as(checked.err())
                .startsWith("If 10.77.0.1 died now, db2 could");
    }

    /**
     * Returns a command prefix that runs a program in the primary's network namespace, and in a
     * mount namespace whose only PostgreSQL socket is the primary's, in the given directory.
     */
    private List<String> withSocketIn(String directory) {
        return command(
                primary().inNetwork(),
                List.of("unshare", "--mount", "--propagation=unchanged", "sh", "-ec"),
                """
                # The toolbox's root is no mount point, and its mounts are private already.
                if mountpoint -q /; then mount --make-rprivate /; fi
                mount -t tmpfs none /run; mount -t tmpfs none /tmp; mkdir /run/postgresql
                ln -s "$1/.s.PGSQL.5432" "$2"; shift 2; cd /
                exec setpriv --reuid=postgres --regid=postgres --init-groups env HOME=/tmp "$@"
                """,
                "-",
                primary().data(),
                directory);
    }

    private List<String> check(List<String> prefix, String... command) {
        return command(
                prefix,
                command(Objects.requireNonNull(servers).jvm().words(), List.of("check")),
                command);
    }

    private static List<String> command(
            List<String> prefix, List<String> program, String... arguments) {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(program);
        command.addAll(List.of(arguments));
        return command;
    }

    /**
     * Connects the same way as {@code pgbaton check}, but in this JVM, to avoid starting one for
     * each case.
     */
    private static String connect(String conninfo, Map<String, String> environment) {
        ConnectionStringLogin login;
        try {
            login = new ConnectionStringLogin(ConnectionString.parse(conninfo, environment), null);
        } catch (IllegalArgumentException e) {
            return "!" + e.getMessage();
        }
        String refusal = "";
        Duration timeout = Duration.ofSeconds(60);
        for (NodeAddress server : login.string().servers()) {
            try (Session session =
                    new LibpqDialer().connect(server, login.forServer(server, "parity"), timeout)) {
                return String.valueOf(session.query(WHO, timeout).single());
            } catch (NodeException e) {
                refusal = "!" + e.getMessage();
            }
        }
        return refusal;
    }

    private Map<String, String> environment(@Nullable String variables) {
        Map<String, String> environment =
                new HashMap<>(
                        Map.of(
                                "HOME",
                                client().toString(),
                                "PGSYSCONFDIR",
                                client().toString(),
                                "PGHOST",
                                primary().address(),
                                "PGUSER",
                                "app",
                                "PGDATABASE",
                                "postgres",
                                "PGPASSWORD",
                                UnmanagedServers.PASSWORD));
        if (variables != null) {
            for (String variable : expanded(variables).split(" ", -1)) {
                String[] parts = variable.split("=", 2);
                environment.put(parts[0], parts[1]);
            }
        }
        return environment;
    }

    private String expanded(String text) {
        return text.replace("DIR/", client() + "/")
                .replace("=DIR", "=" + client())
                .replace("=DATA", "=" + primary().data());
    }

    private Path client() {
        return primary().file("client");
    }

    private UnmanagedServer primary() {
        return Objects.requireNonNull(primary);
    }
}
