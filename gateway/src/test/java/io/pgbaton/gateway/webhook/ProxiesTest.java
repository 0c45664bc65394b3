package io.pgbaton.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the gateway selects the same proxy as curl does with the same environment variables.
 */
class ProxiesTest {

    @ParameterizedTest
    @CsvSource({
        "https_proxy, http://proxy:3128, https://hooks.example.org/x, proxy:3128",
        "https_proxy, proxy,             https://hooks.example.org/x, proxy:1080",
        "HTTPS_PROXY, http://[::1]:3128, https://hooks.example.org/x, 0:0:0:0:0:0:0:1:3128",
        "all_proxy,   proxy:3128,        https://hooks.example.org/x, proxy:3128",
        "http_proxy,  proxy:3128,        http://hooks.example.org/x,  proxy:3128",
        "http_proxy,  proxy:3128,        https://hooks.example.org/x, ",
        "HTTP_PROXY,  proxy:3128,        http://hooks.example.org/x,  ",
    })
    void shouldUseTheProxyFromTheEnvironment(String name, String value, URI to, String expected) {
        assertThat(way(Map.of(name, value), to)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*                              | true",
                "example.org                    | true",
                ".example.org                   | true",
                "localhost, EXAMPLE.ORG.        | true",
                "hooks.example.org              | true",
                "localhost hooks.example.org    | true",
                "ample.org                      | false",
                "*.example.org                  | false",
                "10.0.0.0/8                     | false",
            })
    void shouldBypassTheProxyForHostsInNoProxy(String excluded, boolean direct) {
        Map<String, String> environment = Map.of("https_proxy", "proxy:3128", "no_proxy", excluded);

        assertThat(way(environment, URI.create("https://hooks.example.org/x")) == null)
                .isEqualTo(direct);
    }

    @ParameterizedTest
    @CsvSource({
        "10.1.2.3,    10.0.0.0/8,   true",
        "10.1.2.3,    10.1.2.3,     true",
        "10.1.2.3,    10.1.2.0/30,  true",
        "10.1.2.7,    10.1.2.0/30,  false",
        "200.1.2.3,   0.0.0.0/0,    true",
        "10.1.2.3,    2.3,          false",
        "[fd00::1],   fd00::/8,     true",
        "[fd00::1],   [fd00::1],    true",
        "[fd00::1],   10.0.0.0/8,   false",
    })
    void shouldMatchNetworkRanges(String host, String excluded, boolean direct) {
        Map<String, String> environment = Map.of("https_proxy", "proxy:3128", "NO_PROXY", excluded);

        assertThat(way(environment, URI.create("https://" + host + "/x")) == null)
                .isEqualTo(direct);
    }

    @Test
    void shouldNotRevealThePasswordOfAnUnusableProxy() {
        // Given
        Map<String, String> environment = Map.of("https_proxy", "socks5://ann:sesame@proxy:1080");

        // When, Then
        assertThatThrownBy(() -> way(environment, URI.create("https://hooks.example.org")))
                .hasMessageContaining(
                        "https_proxy in the gateway's environment is not of the form http://host:port")
                .hasMessageNotContaining("sesame");
    }

    private static @Nullable String way(Map<String, String> environment, URI to) {
        Proxy way = new Proxies(environment).select(to).getFirst();
        return way.address() instanceof InetSocketAddress proxy
                ? proxy.getHostString() + ":" + proxy.getPort()
                : null;
    }
}
