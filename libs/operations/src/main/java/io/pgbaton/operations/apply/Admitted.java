package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Hosts;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.adoption.AdoptionPlan;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A cluster file that has passed the admission checks and can be stored. */
public final class Admitted implements Checked {

    private static final List<String> UNREADABLE =
            List.of(
                    "the stored cluster file cannot be parsed by this version and will be replaced");

    private final Store store;
    private final ClusterFile file;
    private final ClusterSnapshot snapshot;
    private final RecoveryConsent recover;
    private final Optional<ClusterSpec> before;

    Admitted(Store store, ClusterFile file, ClusterSnapshot snapshot, RecoveryConsent recover) {
        this.store = store;
        this.file = file;
        this.snapshot = snapshot;
        this.recover = recover;
        this.before = snapshot.declaredFile().readIfParsable();
    }

    /** Returns the spec that the file declares. */
    public ClusterSpec spec() {
        return file.spec();
    }

    /** Returns the previously stored spec, or empty if there is none or it cannot be parsed. */
    public Optional<ClusterSpec> previousSpec() {
        return before;
    }

    /**
     * Returns whether pgbaton already manages the cluster, in which case the file takes effect as
     * soon as it is stored.
     */
    public boolean adopted() {
        return !recover.recoveryRequested()
                && snapshot.get(Key.topology(snapshot.cluster())).isPresent();
    }

    /** Returns whether the cluster is adopted and its current file has exactly this text. */
    public boolean stillApplies() {
        return adopted()
                && snapshot.declaredFile()
                        .current()
                        .filter(stored -> stored.yaml().equals(file.yaml()))
                        .isPresent();
    }

    /** Returns one line for each value that differs from the previously stored spec. */
    public List<String> changes() {
        if (snapshot.declaredFile().current().isEmpty()) {
            return List.of();
        }
        return before.map(old -> SpecDifference.between(old, spec())).orElse(UNREADABLE);
    }

    /**
     * Returns the names of the changed keys. Their values are omitted, because a parameter or
     * command may contain a secret.
     */
    private String summary() {
        if (!adopted()) {
            return "cluster file stored for adoption";
        }
        List<String> names = changes().stream().map(line -> line.split(": ", 2)[0]).toList();
        return names.isEmpty() ? "cluster file stored" : String.join(", ", names);
    }

    /** Returns why an override does not apply to this file; empty if it does. */
    public Optional<String> trustObjection(Trust trust, Instant now) {
        if (!trust.nodes().isEmpty() && knownServers(now).isEmpty()) {
            return Optional.of(
                    "--trust applies only to an adopted cluster with engine: streaming; omit it");
        }
        return trust.nodes().stream()
                .filter(node -> spec().node(node).isEmpty())
                .findFirst()
                .map(node ->
                        "--trust %s: the file declares no such node; its nodes are %s"
                                .formatted(
                                        node,
                                        String.join(
                                                ", ",
                                                spec().allNodes().stream()
                                                        .map(ClusterSpec.Node::name)
                                                        .toList())));
    }

    /** Returns what must be tried on the servers before the file is stored; empty if nothing. */
    public Optional<ChangedServers> serversToCheck(Trust trust, Instant now) {
        return knownServers(now)
                .map(known -> new ChangedServers(snapshot, before.orElseThrow(), known, trust))
                .filter(changed -> !changed.isEmpty());
    }

    /** Without recorded identities, the addresses of the current file are the trusted ones. */
    private Optional<KnownServers> knownServers(Instant now) {
        Topology topology = snapshot.value(Key.topology(snapshot.cluster()));
        if (!adopted()
                || topology == null
                || before.isEmpty()
                || spec().engine() != ClusterSpec.Engine.STREAMING) {
            return Optional.empty();
        }
        return Optional.ofNullable(snapshot.servers(spec()))
                .or(() ->
                        Optional.of(
                                new KnownServers(
                                        spec(),
                                        KnownServers.atDeclaredAddresses(before.get(), now),
                                        topology)));
    }

    /** Returns the changes that adopting the new cluster would make on its nodes. */
    public AdoptionPlan plan(AdoptionPreview nodes) {
        return nodes.plan(spec(), recover.highestRecordedEpoch(snapshot));
    }

    /**
     * Stores the file in etcd, together with the {@code --recover} consent if one was given.
     *
     * @return the etcd revision, or empty if the stored file was changed concurrently
     */
    public OptionalLong store(Requester requester, Instant now) {
        return store(requester, now, Trust.NONE);
    }

    /**
     * Stores the file together with an override that {@link #serversToCheck} has found to be
     * needed.
     */
    public OptionalLong store(Requester requester, Instant now, Trust trust) {
        String author = requester.author();
        StoredSpec next = new StoredSpec(file.yaml(), author, now);
        List<Change<?>> changes =
                new ArrayList<>(snapshot.declaredFile().changesToReplaceWith(next, spec()));
        recover.consentChange(snapshot, author, now).ifPresent(changes::add);
        remembered(author, now).ifPresent(changes::add);
        knownServers(now)
                .ifPresent(known -> changes.addAll(trust.changes(snapshot, known, author, now)));
        String summary =
                summary()
                        + (trust.nodes().isEmpty()
                                ? ""
                                : "; trust=" + String.join(",", trust.nodes()));
        changes.addAll(
                new AuditLog(store, snapshot.cluster())
                        .changesToAdd(
                                OperationRecord.of(OperationType.APPLY, requester, now, summary),
                                requester));
        return ConfirmedWrite.commit(store, changes);
    }

    /**
     * Records the file as the last one that its tool applied, for use when the stored spec does not
     * change. {@link #store} records it as well.
     */
    public void recordToolFile(String author, Instant now) {
        remembered(author, now).ifPresent(change -> ConfirmedWrite.commit(store, change));
    }

    private Optional<Change<?>> remembered(String author, Instant now) {
        return file.tool().flatMap(tool -> tool.changeToRecordFile(snapshot, author, now));
    }

    /**
     * Returns a warning if pgbaton would log in to servers without verifying their certificates.
     * Returns empty if certificates are verified or all nodes have loopback addresses.
     */
    public Optional<String> unverified() {
        ClusterSpec spec = spec();
        List<String> roles = new ArrayList<>();
        boolean remote = spec.nodes().stream().anyMatch(node -> !Hosts.loopback(node.host()));
        if (remote && spec.engine() == ClusterSpec.Engine.STREAMING) {
            unverified(roles, "credentials.control", spec.credentials().control());
        }
        if (remote) {
            unverified(roles, "credentials.monitor", spec.credentials().monitor());
        }
        return roles.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s: server certificates are not verified, so an attacker at a node's address can pose as that node; set options.sslmode (docs/install/security.md)"
                                .formatted(String.join(", ", roles)));
    }

    private static void unverified(List<String> roles, String key, ClusterSpec.Role role) {
        if (!role.encryption().verifies()) {
            roles.add("spec." + key);
        }
    }

    /**
     * Returns a warning if too few of the file's vantages have a running health-monitor to form a
     * majority.
     */
    public Optional<String> missingMonitorsWarning() {
        return new Admission(store).missingMonitorsWarning(spec());
    }
}
