package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.operations.readiness.HbaRules.Match;
import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientOriginTest {

    @ParameterizedTest
    @CsvSource({
        "10.1.2.3/16, 10.1.0.0, 10.2.0.0",
        "10.1.255.7/24, 10.1.255.0, 10.2.0.0",
        "10.1.2.3/32, 10.1.2.3, 10.1.2.4"
    })
    void shouldRepresentANetworkByItsFirstAddressAndTheOneAfterIt(
            String network, String first, String after) {
        assertThat(
                        ClientOrigin.representativesOf(
                                Profile.hba("host all all " + network + " md5").rules()))
                .containsExactly(ip(first), ip(after));
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, YES", "10.0.0.1, NO"})
    void shouldMatchSamehostOnlyFromALoopbackAddress(String address, Match match) {
        assertThat(ip(address).matchAgainst(rule("host all all samehost md5"))).isEqualTo(match);
    }

    @ParameterizedTest
    @CsvSource({
        "app.example.org, local all all peer, NO",
        "app.example.org, host all all APP.example.org md5, YES",
        "app.example.org, host all all 0.0.0.0/0 md5, YES",
        "app.example.org, host all all 10.0.0.0/8 md5, MAYBE",
        "app.example.org, host all all 127.0.0.1/32 md5, NO",
        "app.example.org, host all all samehost md5, NO",
        "localhost, host all all 127.0.0.1/32 md5, MAYBE"
    })
    void shouldMatchAHostNameWithoutResolvingIt(String name, String line, Match match) {
        assertThat(new ClientOrigin.Named(name).matchAgainst(rule(line))).isEqualTo(match);
    }

    private static ClientOrigin ip(String address) {
        return new ClientOrigin.Ip(InetAddress.ofLiteral(address));
    }

    private static HbaRules.Rule rule(String line) {
        return Profile.hba(line).rules().getFirst();
    }
}
