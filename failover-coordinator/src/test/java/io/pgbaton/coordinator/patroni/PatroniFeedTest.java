package io.pgbaton.coordinator.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.util.RawValue;
import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoreAccessDenied;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatroniFeedTest {

    private final MemoryStore store = new MemoryStore();

    /** The namespace and the scope are joined as Patroni joins them (patroni/dcs/__init__.py). */
    @ParameterizedTest
    @CsvSource({
        "/service,      shop, /service/shop/",
        "/service/,     shop, /service/shop/",
        "//db//service, shop, /db/service/shop/",
        "/,             shop, /shop/",
        "/service/shop, 0,    /service/shop/0/",
    })
    void shouldReadTheKeyPrefixThatPatroniWrites(String namespace, String scope, String prefix) {
        assertThat(feed(namespace, scope).prefix()).isEqualTo(prefix);
    }

    @Test
    void shouldExplainHowToDeclareCitusGroups() {
        // Given
        store.put(new Key<>("/service/shop/0/leader", RawValue.class), new RawValue("pg1"));
        store.put(new Key<>("/service/shop/1/leader", RawValue.class), new RawValue("pg4"));

        // When
        try (PatroniFeed whole = feed("/service", "shop");
                PatroniFeed group = feed("/service/shop", "0")) {

            // Then
            assertThat(whole.currentState().orElseThrow().leader()).isNull();
            assertThat(whole.noLeaderMessage())
                    .contains("spec.patroni: { namespace: /service/shop, scope: \"0\" }");
            assertThat(group.currentState().orElseThrow().leader()).isEqualTo("pg1");
        }
    }

    /** pgbaton may be allowed to read its own keys, but not Patroni's. */
    @Test
    void shouldReportTheMissingPermission() {
        // Given
        store.away(
                new StoreAccessDenied(
                        "10.0.0.1:2379 answers: etcdserver: permission denied", null));

        // When
        try (PatroniFeed shut = feed("/service", "shop")) {

            // Then
            assertThat(shut.currentState()).isEmpty();
            assertThat(shut.accessError())
                    .hasValueSatisfying(reported ->
                            assertThat(reported)
                                    .contains("permission denied")
                                    .endsWith("--prefix=true read /service/shop/"));
        }
    }

    private PatroniFeed feed(String namespace, String scope) {
        return new PatroniFeed(store, new Patroni(scope, namespace), () -> {});
    }
}
