package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.CommitGuard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds settings with which a standby would serve clients differently than the primary, or keep
 * their data less safely. Memory, planner, logging, path and port settings normally differ between
 * hosts, and are not compared. {@link SettingsFitness} checks the limits that replication itself
 * needs. Performs no I/O.
 */
final class SettingDifferences {

    private static final String RESULTS = "clients would see different behavior";
    private static final String SAFETY = "data would be less safe";

    /**
     * The comparison rule for one setting.
     *
     * @param worse tests whether the standby's value, the second argument, should be reported
     * @param effect what would happen after a failover
     */
    private record Rule(String name, BiPredicate<String, String> worse, String effect) {}

    private static final List<String> COMMIT_LEVELS =
            List.of("off", "local", "remote_write", "on", "remote_apply");

    private static final List<Rule> RULES =
            Stream.of(
                            rules(
                                    (primary, standby) -> !primary.equals(standby),
                                    RESULTS,
                                    """
                                    intervalstyle timezone_abbreviations standard_conforming_strings backslash_quote
                                    bytea_output extra_float_digits xmlbinary xmloption array_nulls transform_null_equals
                                    quote_all_identifiers lo_compat_privileges row_security session_replication_role
                                    default_transaction_isolation default_transaction_deferrable default_tablespace
                                    default_table_access_method default_text_search_config event_triggers exit_on_error
                                    gin_fuzzy_search_limit restrict_nonsystem_relation_kind createrole_self_grant
                                    statement_timeout lock_timeout transaction_timeout idle_session_timeout
                                    idle_in_transaction_session_timeout password_encryption krb_caseins_users
                                    """),
                            rules(
                                    differ(value ->
                                            value.replaceAll("[\\s\"]", "")
                                                    .toLowerCase(Locale.ROOT)),
                                    RESULTS,
                                    "datestyle search_path"),
                            rules(differ(SettingDifferences::zone), RESULTS, "timezone"),
                            rules(
                                    differ(SettingDifferences::locale),
                                    RESULTS,
                                    "lc_monetary lc_numeric lc_time"),
                            rules(
                                    switched("on", "off"),
                                    SAFETY,
                                    "fsync full_page_writes data_checksums"),
                            rules(
                                    switched("off", "on"),
                                    SAFETY,
                                    "data_sync_retry zero_damaged_pages ignore_checksum_failure ignore_invalid_pages"),
                            rules(
                                    (primary, standby) ->
                                            COMMIT_LEVELS.indexOf(standby)
                                                    < COMMIT_LEVELS.indexOf(primary),
                                    "commits would be acknowledged earlier",
                                    "synchronous_commit"),
                            rules(
                                    switched("on", "off"),
                                    "tables would not be vacuumed",
                                    "autovacuum track_counts"),
                            rules(
                                    switched("on", "off"),
                                    "commit timestamps would not be available",
                                    "track_commit_timestamp"),
                            rules(
                                    switched("on", "off"),
                                    "incremental backups would fail",
                                    "summarize_wal"),
                            rules(
                                    (primary, standby) ->
                                            parseLimit(standby, -1) < parseLimit(primary, -1),
                                    "work that succeeds now could hit that limit",
                                    "temp_file_limit max_logical_replication_workers max_active_replication_origins"))
                    .flatMap(List::stream)
                    .toList();

    /** The rules that apply only if both nodes accept TLS. */
    private static final List<Rule> TLS_RULES =
            Stream.of(
                            rules(
                                    differ(value -> value),
                                    "clients would be limited to different TLS versions",
                                    "ssl_min_protocol_version ssl_max_protocol_version"),
                            rules(
                                    (primary, standby) -> !primary.isEmpty() && standby.isEmpty(),
                                    "client certificates would not be verified as they are now",
                                    "ssl_ca_file ssl_crl_file ssl_crl_dir"))
                    .flatMap(List::stream)
                    .toList();

    private static final List<String> PRELOADS =
            List.of(
                    "shared_preload_libraries",
                    "session_preload_libraries",
                    "local_preload_libraries");

    /** The lower-case names of the settings to read, for this class and the other comparisons. */
    static final List<String> NAMES =
            Stream.of(
                            RULES.stream().map(Rule::name),
                            TLS_RULES.stream().map(Rule::name),
                            PRELOADS.stream(),
                            words(
                                    """
                                    ssl listen_addresses archive_mode archive_command archive_library archive_timeout
                                    cluster_name data_directory wal_level effective_wal_level sync_replication_slots hot_standby_feedback
                                    """))
                    .flatMap(names -> names)
                    .toList();

    /**
     * Matches extension settings that affect what the extension does to data, or what clients may
     * do.
     */
    private static final Pattern BEHAVIORAL =
            Pattern.compile(
                    "(anon|credcheck|passwordcheck|pgaudit|pg_partman_bgw|pgsodium|postgis|set_user)\\..*"
                            + "|cron\\.(database_name|timezone|launch_active_jobs)|timescaledb\\.license");

    /**
     * Matches the settings of failover managers, monitoring and tuning, which clients do not read.
     */
    private static final Pattern OPERATIONAL =
            Pattern.compile(
                    "(pgbaton|cnpg|repmgr|citus|timescaledb|auto_explain|pg_prewarm|pg_stat_\\w+|pg_wait_sampling)\\..*");

    private static final Set<String> WILDCARDS = Set.of("*", "0.0.0.0", "::");
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");

    private final NodePair pair;

    private SettingDifferences(NodePair pair) {
        this.pair = pair;
    }

    static void compare(NodePair pair, ClusterSpec spec) {
        SettingDifferences differences = new SettingDifferences(pair);
        differences.tls();
        differences.compareListenAddresses();
        differences.archiving(spec);
        PRELOADS.forEach(differences::preloaded);
        RULES.forEach(differences::apply);
        differences.compareDottedSettings();
    }

    private void apply(Rule rule) {
        String primary = pair.primary.settings().get(rule.name());
        String standby = pair.standby.settings().get(rule.name());
        if (primary != null && standby != null && rule.worse().test(primary, standby)) {
            report(rule.name(), false, rule.effect());
        }
    }

    private void report(String name, boolean outage, String effect) {
        pair.reportDifference(
                name,
                outage,
                "%s is '%s', but '%s' on the primary: after a failover %s; set it as on the primary"
                        .formatted(
                                name,
                                pair.standby.setting(name),
                                pair.primary.setting(name),
                                effect));
    }

    private void tls() {
        if (!pair.primary.setting("ssl").equals("on")) {
            return;
        }
        if (pair.standby.setting("ssl").equals("on")) {
            TLS_RULES.forEach(this::apply);
            return;
        }
        NodeProfile.Authentication logins = pair.primary.authentication();
        HbaRules hba = logins.hba();
        boolean used =
                logins.clients().stream().anyMatch(NodeProfile.Client::tls)
                        || (hba != null
                                && hba.rules().stream()
                                        .anyMatch(rule -> rule.type().equals("hostssl")));
        report("ssl", used, "clients that require TLS could not connect");
    }

    /**
     * Compares {@code listen_addresses} by kind and number only, because each host has its own
     * addresses.
     */
    private void compareListenAddresses() {
        Set<String> primary = list(pair.primary.setting("listen_addresses"));
        Set<String> standby = list(pair.standby.setting("listen_addresses"));
        if (!Collections.disjoint(standby, WILDCARDS)) {
            return;
        }
        boolean fewer =
                !Collections.disjoint(primary, WILDCARDS)
                        || external(standby) < external(primary)
                        || (!Collections.disjoint(primary, LOOPBACK)
                                && Collections.disjoint(standby, LOOPBACK));
        if (fewer) {
            report(
                    "listen_addresses",
                    external(standby) == 0 && external(primary) > 0,
                    "clients that use another address could not connect");
        }
    }

    private static long external(Set<String> addresses) {
        return addresses.stream().filter(address -> !LOOPBACK.contains(address)).count();
    }

    private void archiving(ClusterSpec spec) {
        String primary = normalizedArchiver(pair.primary, spec.node(pair.primaryName()));
        if (pair.primary.setting("archive_mode").equals("off") || primary.isEmpty()) {
            return;
        }
        String lost = "no WAL would be archived, and point-in-time recovery would end there";
        if (pair.standby.setting("archive_mode").equals("off")) {
            report("archive_mode", false, lost);
            return;
        }
        String standby = normalizedArchiver(pair.standby, spec.node(pair.standbyName()));
        if (!standby.equals(primary)) {
            // The commands are not shown, because they may contain credentials.
            String name =
                    pair.primary.setting("archive_library").isEmpty()
                            ? "archive_command"
                            : "archive_library";
            pair.reportDifference(
                    name,
                    false,
                    standby.isEmpty()
                            ? "%s is empty, unlike the primary's: after a failover %s; set it as on the primary"
                                    .formatted(name, lost)
                            : "%s differs from the primary's: after a failover WAL may not reach the same archive; set it as on the primary"
                                    .formatted(name));
        }
        apply(
                new Rule(
                        "archive_timeout",
                        (of, to) -> parseLimit(to, 0) > parseLimit(of, 0),
                        "the archive could lag further behind"));
    }

    /**
     * Returns a node's archive command or library without node-specific names, paths and numbers,
     * or an empty string if it has none.
     */
    private static String normalizedArchiver(NodeProfile profile, Optional<ClusterSpec.Node> node) {
        String library = profile.setting("archive_library");
        String command = library.isEmpty() ? profile.setting("archive_command") : library;
        List<String> own =
                new ArrayList<>(
                        List.of(
                                profile.setting("data_directory"),
                                profile.setting("cluster_name")));
        node.ifPresent(known -> own.addAll(List.of(known.host(), known.name())));
        for (String name : own) {
            if (!name.isEmpty()) {
                command =
                        command.replaceAll(
                                "(?<!\\p{Alnum})" + Pattern.quote(name) + "(?!\\p{Alnum})", "0");
            }
        }
        return command.strip().replaceAll("\\d+", "0").replaceAll("\\s+", " ");
    }

    private void preloaded(String setting) {
        Set<String> missing = libraries(pair.primary.setting(setting));
        missing.removeAll(libraries(pair.standby.setting(setting)));
        if (!pair.allows(setting)) {
            // Preloading libpqwalreceiver only makes a standby connect faster, and a missing
            // commit guard has its own finding.
            missing.stream()
                    .filter(library -> !library.equals("libpqwalreceiver"))
                    .filter(library -> !library.equals(CommitGuard.LIBRARY))
                    .forEach(library ->
                            pair.reportDifference(
                                    "library:" + library,
                                    false,
                                    "%s lacks %s, which the primary loads: after a failover it would not work; add it%s"
                                            .formatted(
                                                    setting,
                                                    library,
                                                    setting.startsWith("shared")
                                                            ? ", and restart"
                                                            : "")));
        }
    }

    /**
     * Compares the settings with a dot in their name. Their values are not shown, because they may
     * be secrets.
     */
    private void compareDottedSettings() {
        pair.primary
                .settings()
                .forEach((name, value) -> {
                    String standby = pair.standby.settings().get(name);
                    if (BEHAVIORAL.matcher(name).matches() && standby != null) {
                        compareDottedSettings(name, value, standby);
                    }
                });
        Map<String, String> primary = pair.primary.customSettings();
        Map<String, String> standby = pair.standby.customSettings();
        if (primary != null && standby != null) {
            primary.forEach((name, value) -> {
                if (!OPERATIONAL.matcher(name).matches()
                        && !pair.standby.settings().containsKey(name)) {
                    compareDottedSettings(name, value, standby.get(name));
                }
            });
        }
    }

    private void compareDottedSettings(String name, String primary, @Nullable String standby) {
        if (!primary.equals(standby)) {
            pair.reportDifference(
                    name,
                    false,
                    "%s %s: after a failover %s; set it as on the primary"
                            .formatted(
                                    name,
                                    standby == null
                                            ? "is set only on the primary"
                                            : "has a different value than on the primary",
                                    RESULTS));
        }
    }

    private static List<Rule> rules(
            BiPredicate<String, String> worse, String effect, String names) {
        return words(names).map(name -> new Rule(name, worse, effect)).toList();
    }

    private static Stream<String> words(String text) {
        return Pattern.compile("\\s+").splitAsStream(text.strip());
    }

    private static BiPredicate<String, String> differ(UnaryOperator<String> canonical) {
        return (primary, standby) -> !canonical.apply(primary).equals(canonical.apply(standby));
    }

    private static BiPredicate<String, String> switched(String ofPrimary, String ofStandby) {
        return (primary, standby) -> primary.equals(ofPrimary) && standby.equals(ofStandby);
    }

    private static String zone(String name) {
        return name.toLowerCase(Locale.ROOT)
                .replaceFirst("^(etc/)?(utc|uct|gmt|gmt0|universal|zulu)$", "utc");
    }

    /**
     * Returns a locale name without its encoding, which has several spellings and does not affect
     * the formats.
     */
    private static String locale(String name) {
        return name.replaceFirst("\\.[^@]*", "").replace("POSIX", "C");
    }

    /**
     * Parses the number at the start of a value, mapping the value that means "no limit" to {@code
     * Long.MAX_VALUE}.
     */
    private static long parseLimit(String value, long unlimited) {
        Matcher number = Pattern.compile("-?\\d{1,18}").matcher(value);
        long limit = number.lookingAt() ? Long.parseLong(number.group()) : unlimited;
        return limit == unlimited ? Long.MAX_VALUE : limit;
    }

    private static Set<String> list(String value) {
        return Pattern.compile(",")
                .splitAsStream(value)
                .map(item -> item.replace("\"", "").strip())
                .filter(item -> !item.isEmpty())
                .collect(Collectors.toSet());
    }

    private static Set<String> libraries(String value) {
        return list(value).stream()
                .map(SoftwareReader::library)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
