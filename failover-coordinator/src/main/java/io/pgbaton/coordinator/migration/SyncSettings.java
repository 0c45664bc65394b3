package io.pgbaton.coordinator.migration;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.SynchronousNames;
import io.pgbaton.coordinator.migration.MigrationState.OwnSetting;
import io.pgbaton.operations.patroni.PatroniMember;
import io.pgbaton.operations.patroni.PatroniState;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Translates between pgbaton's quorum rule and Patroni's key {@code sync}, so that the key is true
 * whenever Patroni could use it (I17). Performs no I/O.
 */
final class SyncSettings {

    private static final String PLACEHOLDER = "pgbaton_none";

    private SyncSettings() {}

    /**
     * Returns the rule to adopt: Patroni's own if it has synchronous standbys, and otherwise the
     * declared one.
     */
    static QuorumRule adoptedRule(QuorumRule declared, Epoch epoch, PatroniState patroni) {
        return patroni.rule(epoch, declared.primary())
                .filter(rule -> !patroni.sync().isEmpty() && rule.synchronous())
                .orElse(new QuorumRule(epoch, declared.primary(), declared.voters(), declared.n()));
    }

    /**
     * Returns the rule reduced to n voters, each of which then has every commit. Prefers those that
     * Patroni may promote.
     */
    static QuorumRule narrowedRule(QuorumRule rule, PatroniState patroni) {
        if (!rule.synchronous()) {
            return rule;
        }
        SortedSet<String> voters =
                rule.voters().stream()
                        .sorted(
                                Comparator.comparing(
                                        name -> !eligible(patroni.members().get(name))))
                        .limit(rule.n())
                        .collect(Collectors.toCollection(TreeSet::new));
        return new QuorumRule(rule.epoch(), rule.primary(), voters, rule.n());
    }

    private static boolean eligible(@Nullable PatroniMember member) {
        return member != null && member.candidate() && member.noSyncTag() == null;
    }

    /**
     * Returns the primary's {@code synchronous_standby_names} for the time until Patroni has
     * written its own, or empty if no standby is synchronous. Patroni keeps its synchronous
     * standbys only if the keyword fits its mode, and writes its own value only if the names
     * differ, hence the placeholder.
     */
    static Optional<String> interimSetting(PatroniState patroni) {
        if (!patroni.synchronous() || patroni.acknowledging() == 0) {
            return Optional.empty();
        }
        Set<String> names = new TreeSet<>(patroni.sync());
        names.add(PLACEHOLDER);
        String any = StandbyNames.any(patroni.acknowledging(), names).value();
        return Optional.of(patroni.quorum() ? any : any.replaceFirst("ANY", "FIRST"));
    }

    /**
     * Returns whether a primary still needs pgbaton's setting.
     *
     * @param patronisValue the value that would apply without it
     */
    static OwnSetting onPrimary(String patronisValue, PatroniState patroni) {
        if (!patroni.synchronous() || (patroni.sync().isEmpty() && !patroni.strict())) {
            return OwnSetting.REMOVABLE;
        }
        SynchronousNames value = SynchronousNames.parse(patronisValue);
        Set<String> recorded = normalized(patroni.sync());
        boolean covered =
                recorded.isEmpty()
                        || (recorded.containsAll(normalized(value.names()))
                                && value.needed() >= patroni.acknowledging());
        return !patronisValue.isBlank() && covered ? OwnSetting.REMOVABLE : OwnSetting.NEEDED;
    }

    private static Set<String> normalized(Collection<String> names) {
        return names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }
}
