package io.pgbaton.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerAddressTest {

    @ParameterizedTest
    @ValueSource(strings = {":", "a."})
    void shouldRefuseThousandsOfPartsWithoutOverflowingTheStack(String part) {
        assertThatThrownBy(() -> ServerAddress.parse(part.repeat(20_000) + "a"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "pg_1:5432,                          '',       pg_1,             5432, ''",
        "http://shop_etcd_1:2379/,           http,     shop_etcd_1,      2379, /",
        "HTTPS://Hooks.Example.ORG/x?y=z,    https,    Hooks.Example.ORG,  -1, /x?y=z",
        "etcd-0.etcd.svc.cluster.local.:80,  '',       etcd-0.etcd.svc.cluster.local, 80, ''",
        "postgres://[fd00::1]:5432/postgres, postgres, fd00::1,          5432, /postgres",
        "fd00::1,                            '',       fd00::1,            -1, ''",
        "' 10.0.0.1:6432 ',                  '',       10.0.0.1,         6432, ''",
        "müller.example:80,                  '',       xn--mller-kva.example, 80, ''",
    })
    void shouldParseCommonAddressForms(
            String text, String scheme, String host, int port, String rest) {
        assertThat(ServerAddress.parse(text))
                .isEqualTo(new ServerAddress(scheme, null, host, port, rest));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ":80",
                "a b",
                "host:0",
                "host:65536",
                "host:http",
                "a..b",
                "[10.0.0.1]:80",
                "[fd00::1",
                "1:2:3",
                "http://",
                "-x",
                "10.0.0.300"
            })
    void shouldRejectInvalidAddresses(String text) {
        assertThatThrownBy(() -> ServerAddress.parse(text))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /** In a webhook URL, both the login and the path are secrets that allow posting messages. */
    @Test
    void shouldHidePartsThatMayBeSecret() {
        assertThat(ServerAddress.parse("https://ann:sesame@[fd00::1]:8443/T0PSECRET"))
                .hasToString("https://[fd00::1]:8443");
    }
}
