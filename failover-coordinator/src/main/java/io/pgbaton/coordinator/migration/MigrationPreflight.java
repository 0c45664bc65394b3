package io.pgbaton.coordinator.migration;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.StoreAccessDenied;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.operations.adoption.AdoptionPlan;
import io.pgbaton.operations.adoption.AdoptionSurvey;
import io.pgbaton.operations.migration.Migration;
import io.pgbaton.operations.migration.MigrationRequest;
import io.pgbaton.operations.patroni.PatroniState;
import io.pgbaton.operations.readiness.FailoverSlots;
import io.pgbaton.operations.readiness.LoginAttempt;
import io.pgbaton.operations.readiness.ReplicationLoginProbe;
import io.pgbaton.operations.requests.RunningOperations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs the pre-flight checks of one migration request. Changes nothing, and may run on any thread.
 */
final class MigrationPreflight {

    private static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The result of the checks.
     *
     * @param basis the phase in which they ran
     * @param next the migration to store if there is no blocker
     */
    record Result(
            MigrationRequest request,
            Migration.Phase basis,
            MigrationRequest.Report report,
            Migration next) {}

    private final DeciderContext decider;
    private final MigrationRequest request;
    private final ClusterSnapshot stored;
    private final ClusterSpec active;
    private final List<String> blockers = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    MigrationPreflight(DeciderContext decider, MigrationRequest request) {
        this.decider = decider;
        this.request = request;
        this.stored = ClusterSnapshot.read(decider.store(), decider.cluster());
        this.active = stored.declaredFile().read().orElseThrow();
    }

    Result run() {
        Migration next =
                Optional.ofNullable(stored.value(Migration.key(decider.cluster())))
                        .orElse(beginning(new Migration.Origin("", Epoch.FIRST, Map.of())));
        Migration.Phase phase = next.phase();
        if (request.expired(decider.clock().instant())) {
            blockers.add("the request has expired; check the clocks, and repeat the command");
        }
        // Undoing a migration must always be possible, so that has no checks.
        if (request.target() != active.engine()) {
            try {
                next = check(next);
            } catch (StoreAccessDenied e) {
                blockers.add(
                        "etcd denies access to Patroni's keys (%s); grant the coordinators' role readwrite on their prefix"
                                .formatted(e.getMessage()));
            } catch (NodeException | InvalidSpec | UnusablePasswordFile e) {
                blockers.add(String.valueOf(e.getMessage()));
            }
        }
        return new Result(
                request,
                phase,
                new MigrationRequest.Report(blockers, warnings),
                next.withFile(request.target(), request.file())
                        .withFile(
                                active.engine(),
                                stored.declaredFile().current().orElseThrow().yaml())
                        .toward(request.target(), request.author()));
    }

    private Migration beginning(Migration.Origin origin) {
        return new Migration(
                request.target(),
                Migration.Phase.PATRONI,
                false,
                "",
                request.author(),
                "",
                "",
                origin);
    }

    private Migration check(Migration current) throws NodeException {
        ClusterSpec wanted = ClusterSpecReader.readStored(request.file());
        if (!wanted.pools().equals(active.pools())) {
            blockers.add(
                    "spec.pools differs from the current cluster file; change the pools with pgbaton apply, before or after the migration");
        }
        if (wanted.sites() != null || active.sites() != null) {
            blockers.add("a cluster with spec.sites cannot be migrated");
        }
        if (decider.pods() != null) {
            blockers.add(
                    "the nodes are Kubernetes pods, in which Patroni cannot be stopped without PostgreSQL");
        }
        if (current.phase().failsOver()) {
            checkIdle();
        }
        if (request.target() == ClusterSpec.Engine.PATRONI) {
            checkReturn(current, Objects.requireNonNull(wanted.patroni()));
            return current;
        }
        checkNodeList(wanted);
        if (current.phase() != Migration.Phase.PATRONI) {
            return current;
        }
        Patroni patroni = Objects.requireNonNull(active.patroni());
        PatroniKeys keys = new PatroniKeys(decider.store(), patroni);
        checkPatroni(patroni, keys);
        return blockers.isEmpty()
                ? checkServers(wanted, keys.system()).map(this::beginning).orElse(current)
                : current;
    }

    private void checkIdle() {
        Instant now = decider.clock().instant();
        blockers.addAll(RunningOperations.find(stored, now));
        Hold hold = stored.value(Key.hold(decider.cluster()));
        if (hold != null && hold.kind() == Hold.Kind.OPERATOR && hold.isActiveAt(now)) {
            blockers.add("the cluster is " + hold.describe() + "; run pgbaton release");
        }
    }

    /** Patroni's key {@code sync} names standbys, so each name must keep its server. */
    private void checkNodeList(ClusterSpec wanted) {
        if (!addresses(wanted).equals(addresses(active))) {
            blockers.add(
                    "spec.nodes must list exactly Patroni's members, with their names and addresses: "
                            + String.join(", ", addresses(active)));
        }
    }

    private static List<String> addresses(ClusterSpec spec) {
        return spec.nodes().stream()
                .map(node -> node.name() + " at " + node.endpoint())
                .sorted()
                .toList();
    }

    private void checkPatroni(Patroni patroni, PatroniKeys keys) {
        PatroniState state = keys.state();
        if (state.leader() == null || keys.system().isEmpty()) {
            blockers.add(
                    "Patroni has no leader under "
                            + patroni.keyPrefix()
                            + " in pgbaton's etcd; see patronictl list");
            return;
        }
        decider.store().commit(null, keys.testWrite());
        if (state.paused()) {
            blockers.add("Patroni is paused; finish that maintenance, and run patronictl resume");
        }
        if (state.move() != null) {
            blockers.add(
                    "a switchover is scheduled; run patronictl flush "
                            + patroni.scope()
                            + " switchover");
        }
        active.nodes().forEach(node -> checkMember(patroni, keys, node.name()));
        if (!state.synchronous()) {
            warnings.add(
                    "Patroni's synchronous_mode is off; under pgbaton, commits wait for standbys as spec.durability requires");
        } else if (state.sync().isEmpty()) {
            blockers.add("Patroni has no synchronous standby yet; see patronictl list");
        }
        checkPermanentSlots(keys);
        if (patroni.stop() == null) {
            warnings.add(
                    "spec.patroni.stop is not set: stop the agents when this command asks for it; there is no automatic failover until then");
        }
        warnings.add(
                "Patroni's REST API, callbacks and leader key will stop working; load balancers and vip-manager must not depend on them (docs/install/load-balancers.md)");
    }

    /**
     * With a permanent logical slot, an agent that starts removes its standby's upstream, in spite
     * of the guard.
     */
    private void checkPermanentSlots(PatroniKeys keys) {
        for (String section : List.of("slots", "permanent_slots", "permanent_replication_slots")) {
            for (Map.Entry<String, JsonNode> slot : keys.config().path(section).properties()) {
                if (slot.getValue().has("plugin")) {
                    blockers.add(
                            "Patroni manages the logical slot %s; move it from %s to ignore_slots with patronictl edit-config"
                                    .formatted(slot.getKey(), section));
                } else if (request.target() == ClusterSpec.Engine.STREAMING) {
                    warnings.add(
                            "the permanent slot %s will no longer be advanced on the standbys; drop it there afterwards"
                                    .formatted(slot.getKey()));
                }
            }
        }
    }

    private void checkMember(Patroni patroni, PatroniKeys keys, String node) {
        if (PatroniAgents.probe(keys, node) == MigrationState.Agent.STOPPED) {
            blockers.add(
                    node
                            + ": Patroni is not running, or its API refuses the coordinator's connections");
        }
        if (keys.member(node).has("scheduled_restart")) {
            blockers.add(
                    node
                            + ": a restart is scheduled; run patronictl flush "
                            + patroni.scope()
                            + " restart");
        }
        if (keys.member(node).path("tags").hasNonNull("replicatefrom")) {
            blockers.add(
                    node
                            + ": remove the tag replicatefrom, because every standby must stream from the primary");
        }
    }

    private Optional<Migration.Origin> checkServers(ClusterSpec wanted, String system)
            throws NodeException {
        switch (AdoptionSurvey.surveyAboveEpoch(
                Epoch.FIRST, wanted, decider.dialer(), SURVEY_TIMEOUT)) {
            case AdoptionPlan.Refused refused -> {
                refused.nodes().forEach((node, why) -> blockers.add(node + ": " + why));
                blockers.add(
                        "the servers are not ready for pgbaton; docs/operate/patroni-migration.md lists the roles and grants that they need");
                return Optional.empty();
            }
            case AdoptionPlan.Feasible feasible -> {
                warnings.addAll(feasible.warnings());
                if (wanted.restart() == null) {
                    warnings.add(
                            "spec.restart is not set, so you must restart the old primary after each switchover");
                }
                Map<String, String> configFiles = new TreeMap<>();
                for (ClusterSpec.Node node : wanted.nodes()) {
                    ServerDetails server = ServerDetails.read(decider.dialer(), wanted, node);
                    checkServer(node.name(), server, wanted.nodes().size() - 1);
                    checkReplicationLogins(wanted, node.name());
                    configFiles.put(node.name(), server.configFile());
                }
                return Optional.of(
                        new Migration.Origin(system, feasible.rule().epoch(), configFiles));
            }
        }
    }

    private void checkServer(String node, ServerDetails server, int slotsNeeded) {
        server.version().synchronousCommitDefect().ifPresent(why -> blockers.add(node + " " + why));
        if (server.detached()) {
            blockers.add(node + " is not streaming; see its server log");
        }
        if (server.freeSlots() < slotsNeeded) {
            blockers.add(
                    "%s needs %d free replication slots; raise max_replication_slots"
                            .formatted(node, slotsNeeded));
        }
        if (server.overridesSync()) {
            blockers.add(
                    node
                            + ": postgresql.auto.conf overrides Patroni; run: alter system reset synchronous_standby_names");
        }
        if (server.libraries().contains("citus")) {
            blockers.add(
                    node + " runs Citus, whose metadata only Patroni updates after a failover");
        }
    }

    private void checkReplicationLogins(ClusterSpec wanted, String source) {
        List<String> targets =
                wanted.nodes().stream()
                        .filter(ClusterSpec.Node::promotable)
                        .map(ClusterSpec.Node::name)
                        .filter(name -> !name.equals(source))
                        .toList();
        for (LoginAttempt attempt :
                new ReplicationLoginProbe(decider.dialer(), wanted, ReplicationRoutes.NONE)
                        .probeFrom(source, targets)) {
            String login = "the replication login from %s to %s".formatted(source, attempt.to());
            if (attempt.result() == LoginAttempt.Result.UNTESTED) {
                warnings.add(login + " was not tested: " + attempt.detail());
            } else if (attempt.result() != LoginAttempt.Result.SUCCEEDED) {
                blockers.add(source + " " + attempt.failure(wanted.credentials().replication()));
            }
        }
    }

    private void checkReturn(Migration current, Patroni patroni) throws NodeException {
        String prefix = MigrationRound.patroniOf(current).keyPrefix();
        PatroniKeys keys = new PatroniKeys(decider.store(), patroni);
        if (!patroni.keyPrefix().equals(prefix)
                || keys.belongToOtherThan(current.origin().system())) {
            blockers.add(
                    "the cluster can return only to its former keys under "
                            + prefix
                            + ", and only if no other cluster uses them");
        }
        checkPermanentSlots(keys);
        Identities identities = stored.value(Key.identities(decider.cluster()));
        if (identities != null
                && identities.system() != null
                && !current.origin().system().equals(identities.system())) {
            blockers.add(
                    "the system identifier has changed since the cluster left Patroni, as it does in a major upgrade");
        }
        for (ClusterSpec.Node node : stored.effectiveSpec(active).nodes()) {
            ServerDetails server = ServerDetails.read(decider.dialer(), active, node);
            String patronisFile = current.origin().configFiles().get(node.name());
            if (patronisFile == null) {
                warnings.add(
                        node.name()
                                + " never ran under Patroni; its agent must have that name, and must manage "
                                + server.configFile());
            } else if (!server.loadedFiles().contains(patronisFile)) {
                blockers.add(
                        "%s does not read %s, which Patroni writes; include it in %s"
                                .formatted(node.name(), patronisFile, server.configFile()));
            }
            if (server.archiveCommand().contains("pgbaton-archive")) {
                blockers.add(
                        node.name()
                                + ": pgbaton-archive would stop archiving after Patroni's first failover; set your own archive_command");
            }
        }
        if (active.backup() != null) {
            warnings.add("pgbaton takes no backups under Patroni; schedule your own");
        }
        if (FailoverSlots.areEnabled(active)) {
            blockers.add(
                    "consumers of failover slots would wait forever for pgbaton's slots; remove sync_replication_slots from spec.parameters");
        }
        if (!active.parameters().isEmpty()) {
            warnings.add(
                    "spec.parameters remain in postgresql.auto.conf, where they override Patroni's values");
        }
        if (!keys.state().synchronous()) {
            warnings.add(
                    "Patroni's synchronous_mode is off, so its failovers can lose acknowledged commits");
        }
    }
}
