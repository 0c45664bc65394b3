package io.pgbaton.coordinator.migration;

import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.migration.MigrationState.Agent;
import io.pgbaton.coordinator.migration.MigrationState.Node;
import io.pgbaton.coordinator.migration.MigrationState.OwnSetting;
import io.pgbaton.coordinator.migration.MigrationState.Role;
import io.pgbaton.coordinator.recovery.NodeAccess;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/** Reads and changes what Patroni and pgbaton leave behind for each other on the nodes. */
final class MigrationNodes {

    private static final String NAMES = "synchronous_standby_names";

    private static final String STATE =
            """
            with names as materialized (
              select setting, seqno, sourcefile like '%%/postgresql.auto.conf' as own
                from pg_file_settings where lower(name) = 'synchronous_standby_names')
            select pg_is_in_recovery()::int as standby,
                   (exists (select from names where own) or exists (select from pg_settings
                     where name = 'synchronous_standby_names' and sourcefile like '%%/postgresql.auto.conf'))::int as own,
                   coalesce((select setting from names where not own order by seqno desc limit 1), '') as patronis,
                   exists (select from %s)::int as slots
            """;

    private final NodeAccess access;
    private final PatroniKeys keys;
    private final String memberSlots;

    MigrationNodes(NodeAccess access, PatroniKeys keys, Collection<String> members) {
        this.access = access;
        this.keys = keys;
        this.memberSlots =
                "pg_replication_slots where slot_type = 'physical' and slot_name in "
                        + Sql.literals(members.stream().map(SlotNames::suffix).toList());
    }

    /**
     * Observes the nodes and their agents in parallel.
     *
     * @param knownDown selects the nodes whose servers are not worth waiting for
     */
    List<Node> observe(List<String> names, String primary, Predicate<String> knownDown) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Node>> all =
                    names.stream()
                            .map(name ->
                                    CompletableFuture.supplyAsync(
                                            () -> observeNode(name, primary, knownDown.test(name)),
                                            threads))
                            .toList();
            return all.stream().map(CompletableFuture::join).toList();
        }
    }

    private Node observeNode(String name, String primary, boolean knownDown) {
        Role standby = keys.state().sync().contains(name) ? Role.SYNC_STANDBY : Role.OTHER_STANDBY;
        Role role = name.equals(primary) ? Role.PRIMARY : standby;
        Agent agent = PatroniAgents.probe(keys, name);
        if (knownDown) {
            return new Node(
                    name, role, agent, "no health-monitor reaches it", OwnSetting.ABSENT, false);
        }
        try (Session session = access.openUnlocked(name)) {
            Rows row = session.query(STATE.formatted(memberSlots), access.timing().step());
            return new Node(name, role, agent, null, ownSetting(row), isSet(row, "slots"));
        } catch (NodeException | UnusablePasswordFile e) {
            return new Node(
                    name, role, agent, String.valueOf(e.getMessage()), OwnSetting.ABSENT, false);
        }
    }

    /**
     * Drops the slots that Patroni kept for its members, which would otherwise retain WAL forever.
     */
    void dropMemberSlots(String node) throws NodeException {
        access.guard().check(access.timing().step());
        // A locked session would terminate the session of the decider's maintenance.
        try (Session session = access.openUnlocked(node)) {
            session.query(
                    "select pg_drop_replication_slot(slot_name) from "
                            + memberSlots
                            + " and not active",
                    access.timing().step());
        }
    }

    /**
     * Makes a node reject pgbaton's earlier work (I11), and gives a primary its {@link
     * SyncSettings#interimSetting}.
     */
    void prepareForPatroni(String node) throws NodeException {
        try (ControlSession control = access.openControl(node)) {
            control.raisePromise();
            Rows row = control.execute(STATE.formatted(memberSlots));
            Optional<String> interim = SyncSettings.interimSetting(keys.state());
            if (!isSet(row, "standby") && isSet(row, "own") && interim.isPresent()) {
                control.set(NAMES, interim.get());
                control.reload();
                access.awaitPostmaster(node);
            }
        }
    }

    /** Removes the settings that override Patroni's and that Patroni would not remove itself. */
    void resetSettings(String node) throws NodeException {
        try (ControlSession control = access.openControl(node)) {
            control.raisePromise();
            if (ownSetting(control.execute(STATE.formatted(memberSlots))) == OwnSetting.REMOVABLE) {
                control.reset("default_transaction_read_only");
                control.reset(NAMES);
                control.reload();
            }
        }
    }

    private OwnSetting ownSetting(Rows row) {
        if (!isSet(row, "own")) {
            return OwnSetting.ABSENT;
        }
        return isSet(row, "standby")
                ? OwnSetting.REMOVABLE
                : SyncSettings.onPrimary(row.text(0, "patronis"), keys.state());
    }

    private static boolean isSet(Rows row, String column) {
        return "1".equals(row.get(0, column));
    }
}
