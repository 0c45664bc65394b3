package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SoftwareDifferencesTest {

    private static final DatabaseUsage NOTHING = new DatabaseUsage(Map.of(), Set.of(), Set.of());

    private final TwoNodes nodes = new TwoNodes();

    SoftwareDifferencesTest() {
        nodes.usage.put("postgres", NOTHING);
        nodes.usage.put(
                "orders",
                new DatabaseUsage(Map.of("vector", "0.10.0"), Set.of("vector"), Set.of("i")));
        nodes.primary.extensions.put("vector", "0.10.0");
        nodes.standby.extensions.put("vector", "0.10.0");
        nodes.primary.libraries.add("vector");
        nodes.standby.libraries.add("vector");
    }

    @Test
    void shouldConnectToNoDatabaseIfBothHostsHaveTheSameSoftware() {
        assertThat(nodes.verdict()).isEqualTo("same");
        assertThat(nodes.entered).isEmpty();
    }

    @Test
    void shouldBlockAStandbyThatLacksALibraryInUse() {
        // Given
        nodes.standby.libraries.clear();

        // Then
        assertThat(nodes.verdict()).isEqualTo("unfit");
        assertThat(nodes.text())
                .startsWith("pg2: lacks the library vector, which database orders uses");
    }

    @Test
    void shouldReportAMissingPackageOnce() {
        // Given
        nodes.standby.libraries.clear();
        nodes.standby.extensions.clear();

        // Then
        assertThat(nodes.compare().messages())
                .singleElement()
                .asString()
                .contains("lacks the extension vector");
        nodes.allow("extension:vector");
        assertThat(nodes.verdict()).isEqualTo("same");
    }

    @ParameterizedTest
    @CsvSource({"0.9.1, unfit", "0.11.0, same"})
    void shouldBlockAStandbyWithAnOlderExtensionThanIsInstalled(String version, String verdict) {
        // Given
        nodes.standby.extensions.put("vector", version);

        // Then
        assertThat(nodes.verdict()).isEqualTo(verdict);
    }

    @Test
    void shouldIgnoreAPackageOnlyIfNoDatabaseCanUseIt() {
        // Given
        nodes.primary.extensions.put("postgis", "3.5.0");
        assertThat(nodes.verdict()).isEqualTo("same");

        // When
        nodes.usage.remove("orders");

        // Then
        assertThat(nodes.verdict()).isEqualTo("weak");
        assertThat(nodes.text())
                .contains(
                        "extension:postgis",
                        "database orders could not be read to check whether it is used");
    }

    @Test
    void shouldNameAMissingOutputPlugin() {
        // Given
        nodes.primary.libraries.add("wal2json");
        nodes.primary.slots.add(
                new NodeProfile.Slot("cdc", "wal2json", true, false, true, false, false));

        // Then
        assertThat(nodes.text()).contains("lacks the output plugin wal2json");
    }

    @ParameterizedTest
    @CsvSource({
        "2.28, true, has collation version 2.28 for en_US.UTF-8 of database orders",
        ", false, lacks the locale en_US.UTF-8"
    })
    void shouldBlockAStandbyThatSortsADatabaseDifferently(
            @Nullable String version, boolean installed, String finding) {
        // Given
        nodes.primary.locales.add(
                new NodeProfile.DatabaseLocale("orders", "en_US.UTF-8", "2.17", "2.17", true));
        nodes.standby.locales.add(
                new NodeProfile.DatabaseLocale(
                        "orders", "en_US.UTF-8", "2.17", version, installed));

        // Then
        assertThat(nodes.compare().promotionBlockers("pg2")).get().asString().startsWith(finding);
        nodes.allow("collation");
        assertThat(nodes.verdict()).isEqualTo("same");
    }

    @Test
    void shouldNameTheSwitchoverAwayFromAPrimaryThatWasPromotedAlthoughItSortsDifferently() {
        // Given
        nodes.primary.locales.add(
                new NodeProfile.DatabaseLocale("orders", "en_US.UTF-8", "2.17", "2.28", true));
        nodes.standby.locales.add(
                new NodeProfile.DatabaseLocale("orders", "en_US.UTF-8", "2.17", "2.17", true));

        // When
        nodes.notReady = Set.of("pg1");

        // Then
        assertThat(nodes.compare().promotionBlockers("pg1"))
                .get()
                .asString()
                .contains("differs from pg2 in collation")
                .endsWith("pgbaton switchover --to pg2");
        assertThat(nodes.compare().promotionBlockers("pg2")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"i, unfit", "c, same"})
    void shouldReportAnotherCollationLibraryOnlyIfColumnsUseIt(String provider, String verdict) {
        // Given
        nodes.primary.collationVersions.put(provider, "153.120");
        nodes.standby.collationVersions.put(provider, "153.128");

        // Then
        assertThat(nodes.verdict()).isEqualTo(verdict);
    }

    @Test
    void shouldOnlyWarnOfAnotherCollationLibraryIfADatabaseIsUnreadable() {
        // Given
        nodes.usage.remove("orders");
        nodes.primary.collationVersions.put("i", "153.120");
        nodes.standby.collationVersions.put("i", "153.128");

        // Then
        assertThat(nodes.verdict()).isEqualTo("weak");
    }

    @ParameterizedTest
    @CsvSource({"2.17, true, ICU library", "2.28, true, en_US.UTF-8", "2.17, false, en_US.UTF-8"})
    void shouldReportTheCollationLibraryOnlyIfTheDatabasesSortAlike(
            String version, boolean installed, String named) {
        // Given
        nodes.primary.locales.add(
                new NodeProfile.DatabaseLocale("orders", "en_US.UTF-8", "2.17", "2.17", true));
        nodes.standby.locales.add(
                new NodeProfile.DatabaseLocale(
                        "orders", "en_US.UTF-8", "2.17", version, installed));
        nodes.primary.collationVersions.put("i", "153.120");
        nodes.standby.collationVersions.put("i", "153.128");

        // Then
        assertThat(nodes.compare().messages()).singleElement().asString().contains(named);
    }

    @ParameterizedTest
    @CsvSource({"2.17, 2.28, weak", "2.28, 2.28, same", ", 2.28, same", "2.17, , same"})
    void shouldWarnOfIndexesThatWereBuiltWithAnotherCollationVersion(
            @Nullable String recorded, @Nullable String actual, String verdict) {
        // Given
        NodeProfile.DatabaseLocale locale =
                new NodeProfile.DatabaseLocale("orders", "en_US.UTF-8", recorded, actual, true);
        nodes.primary.locales.add(locale);
        nodes.standby.locales.add(locale);

        // Then
        assertThat(nodes.verdict()).isEqualTo(verdict);
        nodes.allow("collation");
        assertThat(nodes.verdict()).isEqualTo("same");
    }
}
