package io.pgbaton.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionStringTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "host=db1,db2,db3 user=postgres | db1,db2,db3",
                "  host = db1,db2   port = 5433 | db1:5433,db2:5433",
                "host=db1,db2 port=,5433 | db1,db2:5433",
                "host='db1, db_2' | db1,db_2",
                "host=db1,db1 | db1",
                "host=::1,10.0.0.1 port=6000 | [::1]:6000,10.0.0.1:6000",
                "db1,db2:5433 | db1,db2:5433",
                "postgresql://u:p@db1:5433,[::1]/orders?sslmode=require | db1:5433,::1",
                "postgres:///orders?host=db1&port=5433 | db1:5433",
                "jdbc:postgresql://db1/orders?user=u | db1",
                "host=db1 application_name=x keepalives_idle=3 gssencmode=disable | db1",
                "user=u | fromEnvironment",
                "postgresql:///orders | fromEnvironment",
                "host=/run/postgresql,db2 port=5433 | /run/postgresql/.s.PGSQL.5433,db2:5433",
                "postgresql://%2Fsockets/orders | /sockets/.s.PGSQL.5432",
            })
    void shouldFindTheServersHoweverTheyAreWritten(String text, String servers) {
        assertThat(ConnectionString.parse(text, Map.of("PGHOST", "fromEnvironment")))
                .hasToString(servers);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "host=db password='a b\\'c\\\\' | a b'c\\",
                "host=db password=a=b://c | a=b://c",
                "postgresql://u:a%40b+c:d@db | a@b+c:d",
                "host=db password='' | fromEnvironment",
                "db | fromEnvironment",
            })
    void shouldParseAPasswordWithoutCorruptingIt(String text, String password) {
        assertThat(
                        ConnectionString.parse(text, Map.of("PGPASSWORD", "fromEnvironment"))
                                .value("password"))
                .contains(password);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "host=@secret | abstract namespace",
                "hostaddr=secret | numeric IP address",
                "host=a,b hostaddr=10.0.0.1 | one address for each host",
                "host=db replication=secret | replication connections are not supported",
                "host=db1, db2 password=secret | no space after a comma",
                "host=db password='secret | single quotes",
                "host=db password=my secret | character 20",
                "host=a,b,c port=1,2 | 2 ports for 3 hosts",
                "host=db port=secret | invalid port",
                "host=db port=70000 | invalid port",
                "u:secret@db | host number 1",
                "postgresql://u:sec@secret@db | %40",
                "postgresql://u:secret%@db | %25",
                "postgresql://u:se/secret@db | %2F",
                "mysql://u:secret@db | invalid URI",
                "host=db usr=secret | keyword usr",
                "host=db gssencmode=require | GSSAPI encryption is not supported",
            })
    void shouldReportErrorsWithoutRevealingThePassword(String text, String output) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ConnectionString.parse(text, Map.of()))
                .withMessageContaining(output)
                .withMessageNotContaining("secret");
    }

    @Test
    void shouldConnectToTheAddressAndVerifyTheName() {
        // When
        ConnectionString string =
                ConnectionString.parse("host=db,db", Map.of("PGHOSTADDR", "10.0.0.1,10.0.0.2"));

        // Then
        assertThat(string.servers())
                .extracting(NodeAddress::host)
                .containsExactly("10.0.0.1", "10.0.0.2");
        assertThat(string.hostName(ConnectionString.addressOf("10.0.0.2", 5432))).isEqualTo("db");
        assertThat(string.hostName(ConnectionString.addressOf("10.0.0.3", 5432)))
                .isEqualTo("10.0.0.3");
    }

    @Test
    void shouldPreferTheStringToTheServiceAndTheServiceToTheEnvironment(@TempDir Path home)
            throws IOException {
        // Given
        Files.writeString(
                home.resolve(".pg_service.conf"),
                "\ufeff[other]\r\nwrong\r\n[shop]\r\n# note\r\n  user=ann\r\nport=1\r\nsslmode=verify-full\r\nsslmode=disable\r\n[next]\r\nhost=no");

        // When
        ConnectionString string =
                ConnectionString.parse(
                        "port=2",
                        Map.of(
                                "HOME", home.toString(),
                                "PGSERVICE", "shop",
                                "PGHOST", "db1",
                                "PGUSER", "bob",
                                "PGSSLMODE", "disable"));

        // Then
        assertThat(string).hasToString("db1:2");
        assertThat(string.value("user")).contains("ann");
        assertThat(string.value("sslmode")).contains("verify-full");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[shop]~secret | line 2: syntax error",
                "[shop]~service=secret | cannot refer to another",
                "[shop]~ldap://secret/dc=x | LDAP",
                "[shop]~sslmod=secret | keyword sslmod",
                "[shop]~gssencmode=require | GSSAPI",
                "[shops]~host=secret | is not defined",
            })
    void shouldRefuseAServiceThatCannotBeUsed(String lines, String output, @TempDir Path directory)
            throws IOException {
        // Given
        Files.writeString(directory.resolve("pg_service.conf"), lines.replace('~', '\n'));
        Map<String, String> environment =
                Map.of("HOME", directory.toString(), "PGSYSCONFDIR", directory.toString());

        // Then
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ConnectionString.parse("host=db service=shop", environment))
                .withMessageContaining(output)
                .withMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({"PGGSSENCMODE, require", "PGMINPROTOCOLVERSION, 3.2", "PGSERVICEFILE, /nowhere"})
    void shouldNameTheVariableThatItCannotHonor(String variable, String value) {
        String text = variable.equals("PGSERVICEFILE") ? "service=shop" : "host=db";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ConnectionString.parse(text, Map.of(variable, value)))
                .withMessageContaining(variable);
    }
}
