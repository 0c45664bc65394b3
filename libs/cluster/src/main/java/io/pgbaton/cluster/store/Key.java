package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.IdentityOverride;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.RejoinProgress;
import io.pgbaton.cluster.domain.StartToken;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.restore.RestoreProgress;
import io.pgbaton.cluster.domain.restore.RoleSecrets;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.domain.upgrade.UpgradeRehearsal;
import java.time.Instant;

/**
 * An etcd key together with the type of its value. docs/design/etcd-keys.md lists the paths.
 *
 * @param path the full key
 * @param type the record that the key's JSON value is parsed into
 */
public record Key<T>(String path, Class<T> type) {

    /** The prefix of all of pgbaton's etcd keys. */
    public static final String ROOT = "/pgbaton/v1/";

    /** Returns the prefix of one cluster's keys. */
    public static String clusterPrefix(String cluster) {
        return clustersPrefix() + cluster + "/";
    }

    /** Returns the common prefix of all clusters' keys. */
    public static String clustersPrefix() {
        return ROOT + "clusters/";
    }

    /** Returns the prefix of the leased keys of running health-monitors. */
    public static String monitorsPrefix() {
        return ROOT + "monitors/";
    }

    /** Returns the prefix of the leased keys of running failover-coordinators. */
    public static String coordinatorsPrefix() {
        return ROOT + "coordinators/";
    }

    /** Returns the prefix of the keys that record the epoch applied to each pool of a cluster. */
    public static String poolsPrefix(String cluster) {
        return ROOT + "pools/" + cluster + "/";
    }

    /**
     * Returns the prefix of the keys for a cluster's pools that have paused their clients for an
     * epoch that is not sealed yet.
     */
    public static String pausesPrefix(String cluster) {
        return ROOT + "pauses/" + cluster + "/";
    }

    /** Returns the prefix of the firing alerts of all clusters. */
    public static String alertsPrefix() {
        return ROOT + "alerts/";
    }

    /** Returns the prefix of one cluster's firing alerts. */
    public static String alertsPrefix(String cluster) {
        return alertsPrefix() + cluster + "/";
    }

    /** Returns the key of one firing alert. */
    public static Key<FiringAlert> alert(String cluster, String alert, String subject) {
        return new Key<>(alertsPrefix(cluster) + alert + "/" + subject, FiringAlert.class);
    }

    /** Returns the prefix of a cluster's epoch records. */
    public static String epochsPrefix(String cluster) {
        return clusterPrefix(cluster) + "epochs/";
    }

    /** Returns the key of the cluster file, which holds the YAML text as it was applied. */
    public static Key<StoredSpec> spec(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "spec", StoredSpec.class);
    }

    /**
     * Returns the key under which version 0.7.0 and earlier store most cluster files; see {@link
     * DeclaredFile}.
     */
    public static Key<StoredSpec> file(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "file", StoredSpec.class);
    }

    /** Returns the key of the cluster file that a tool, such as a playbook, applied last. */
    public static Key<StoredSpec> appliedBy(String cluster, String tool) {
        return new Key<>(clusterPrefix(cluster) + "applied/" + tool, StoredSpec.class);
    }

    /** Returns the key that lists the nodes of a cluster whose file does not list them. */
    public static Key<PatroniMembers> members(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "members", PatroniMembers.class);
    }

    /** Returns the key of the servers that were identified as the cluster's nodes. */
    public static Key<Identities> identities(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "identities", Identities.class);
    }

    /**
     * Returns the key of the token of a node's latest start, which is written from the node's host.
     */
    public static Key<StartToken> startToken(String cluster, String node) {
        return new Key<>(clusterPrefix(cluster) + "starts/" + node, StartToken.class);
    }

    /** Returns the prefix of the records of {@code pgbaton apply --trust}. */
    public static String overridesPrefix(String cluster) {
        return clusterPrefix(cluster) + "overrides/";
    }

    /** Returns the key of one record of {@code pgbaton apply --trust}. These keys sort by time. */
    public static Key<IdentityOverride> override(String cluster, Instant at, String node) {
        return new Key<>(
                overridesPrefix(cluster) + String.format("%015d/%s", at.toEpochMilli(), node),
                IdentityOverride.class);
    }

    /**
     * Returns the leased key that names the cluster's decider. Its create revision is the fencing
     * token.
     */
    public static Key<Member> decider(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "decider", Member.class);
    }

    public static Key<Topology> topology(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "topology", Topology.class);
    }

    /** Returns the key of the journal of the running or most recent recovery. */
    public static Key<Journal> recovery(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "recovery", Journal.class);
    }

    public static Key<EpochRecord> epoch(String cluster, Epoch epoch) {
        return new Key<>(
                epochsPrefix(cluster) + String.format("%012d", epoch.number()), EpochRecord.class);
    }

    /** Returns the prefix of the records of how a cluster's nodes rejoined. */
    public static String rejoinsPrefix(String cluster) {
        return clusterPrefix(cluster) + "rejoins/";
    }

    /**
     * Returns the key that records how a node rejoined in an epoch. It is written from the node's
     * host before the node starts.
     */
    public static Key<Rejoin> rejoin(String cluster, Epoch epoch, String node) {
        return new Key<>(
                rejoinsPrefix(cluster) + String.format("%012d/%s", epoch.number(), node),
                Rejoin.class);
    }

    /**
     * Returns the leased key that exists while a node is being rewound or cloned. It is written
     * from the node's host.
     */
    public static Key<RejoinProgress> rejoining(String cluster, String node) {
        return new Key<>(clusterPrefix(cluster) + "rejoining/" + node, RejoinProgress.class);
    }

    /** Returns the leased key that exists while the primary is suspected to have failed. */
    public static Key<Suspicion> suspicion(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "suspicion", Suspicion.class);
    }

    /** Returns the key of the forecast of what would happen if one more component failed. */
    public static Key<FailureForecast> forecast(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "outlook", FailureForecast.class);
    }

    /** Returns the key of the latest comparison of {@code spec.parameters} with the nodes. */
    public static Key<ParameterReport> parameters(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "parameters", ParameterReport.class);
    }

    public static Key<Hold> hold(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "hold", Hold.class);
    }

    /** Returns the key of the latest planned switchover request and its result. */
    public static Key<SwitchoverRequest> switchover(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "switchover", SwitchoverRequest.class);
    }

    /** Returns the key of the latest forced failover request and its result. */
    public static Key<ForcedFailoverRequest> failover(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "failover", ForcedFailoverRequest.class);
    }

    /**
     * Returns the key of an operator's consent to continue from the nodes' own records, because
     * etcd's data is lost or outdated.
     */
    public static Key<Consent> consent(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "consent", Consent.class);
    }

    /**
     * Returns the key that flags a cluster's keys as restored from an older copy, and therefore
     * possibly outdated.
     */
    public static Key<RestoredKeysFlag> putBack(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "put-back", RestoredKeysFlag.class);
    }

    /** Returns the key of the latest rolling restart request and its progress. */
    public static Key<RestartRequest> restart(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "restart", RestartRequest.class);
    }

    /** Returns the key of the latest in-place restore (PITR) request and its result. */
    public static Key<Restoration> restoration(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "restoration", Restoration.class);
    }

    /**
     * Returns the key of the current password hashes of pgbaton's roles. It exists only during an
     * in-place restore.
     */
    public static Key<RoleSecrets> roleSecrets(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "role-secrets", RoleSecrets.class);
    }

    /** Returns the prefix of the nodes' progress in an in-place restore. */
    public static String restoredPrefix(String cluster) {
        return clusterPrefix(cluster) + "restored/";
    }

    /**
     * Returns the key of one node's progress in an in-place restore, which is written from the
     * node's host.
     */
    public static Key<RestoreProgress> restored(String cluster, String node) {
        return new Key<>(restoredPrefix(cluster) + node, RestoreProgress.class);
    }

    /** Returns the key of the latest major upgrade request and its result. */
    public static Key<MajorUpgrade> majorUpgrade(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "major-upgrade", MajorUpgrade.class);
    }

    /** Returns the key of the result of the latest major upgrade rehearsal. */
    public static Key<UpgradeRehearsal> rehearsal(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "rehearsal", UpgradeRehearsal.class);
    }

    /** Returns the prefix of the nodes' progress in a major upgrade. */
    public static String upgradedPrefix(String cluster) {
        return clusterPrefix(cluster) + "upgraded/";
    }

    /**
     * Returns the key of one node's progress in a major upgrade, which is written from the node's
     * host.
     */
    public static Key<UpgradeProgress> upgraded(String cluster, String node) {
        return new Key<>(upgradedPrefix(cluster) + node, UpgradeProgress.class);
    }

    /** Returns the key of the state of the two sites on which the decider bases its decisions. */
    public static Key<SiteRecord> site(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "site", SiteRecord.class);
    }

    /** Returns the key of the decider's latest status report on both sites. */
    public static Key<SiteReport> siteReport(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "site-report", SiteReport.class);
    }

    /** Returns the key of the latest request to make this site active, and its result. */
    public static Key<SiteActivationRequest> siteTake(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "site-take", SiteActivationRequest.class);
    }

    /** Returns the key that lists the recent automatic failovers of all clusters. */
    public static Key<FleetLedger> fleet() {
        return new Key<>(ROOT + "fleet/recoveries", FleetLedger.class);
    }

    /**
     * Returns the key of the decider's latest refusal, from which {@code status} explains why no
     * action is taken.
     */
    public static Key<Refusal> refusal(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "refusal", Refusal.class);
    }

    /**
     * Returns the key of the decider's verdict on an unhealthy primary. The key is absent while the
     * primary is healthy.
     */
    public static Key<CurrentVerdict> verdict(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "verdict", CurrentVerdict.class);
    }

    public static Key<Member> monitor(String vantage, String id) {
        return new Key<>(monitorsPrefix() + vantage + "/" + id, Member.class);
    }

    /** Extracts the vantage from the path of a health-monitor's key. */
    public static String vantage(String monitorPath) {
        String rest = monitorPath.substring(monitorsPrefix().length());
        return rest.substring(0, rest.indexOf('/'));
    }

    public static Key<Member> coordinator(String id) {
        return new Key<>(coordinatorsPrefix() + id, Member.class);
    }

    /** Returns the prefix of the leased keys of running pool-configurators. */
    public static String configuratorsPrefix() {
        return ROOT + "configurators/live/";
    }

    /**
     * Returns the prefix of the keys of all pool-configurators that have ever run, by which a
     * missing one is detected.
     */
    public static String configuratorsKnownPrefix() {
        return ROOT + "configurators/known/";
    }

    public static Key<Configurator> configurator(String id) {
        return new Key<>(configuratorsPrefix() + id, Configurator.class);
    }

    /**
     * Returns the permanent key of one pool-configurator; see {@link #configuratorsKnownPrefix}.
     */
    public static Key<Configurator> knownConfigurator(String id) {
        return new Key<>(configuratorsKnownPrefix() + id, Configurator.class);
    }

    public static Key<AppliedPool> pool(String cluster, String pool) {
        return new Key<>(poolsPrefix(cluster) + pool, AppliedPool.class);
    }

    public static Key<PausedPool> pause(String cluster, String pool) {
        return new Key<>(pausesPrefix(cluster) + pool, PausedPool.class);
    }

    /**
     * Returns the key that lists the databases or standbys of a pool that an operator has paused or
     * detached.
     */
    public static Key<ManualPoolOverride> byHand(String cluster, String pool) {
        return new Key<>(ROOT + "by-hand/" + cluster + "/" + pool, ManualPoolOverride.class);
    }

    /**
     * Returns the key that names the pool-configurator that may send commands to a pool, for pools
     * that allow only one.
     */
    public static Key<ClaimedPool> poolClaim(String cluster, String pool) {
        return new Key<>(ROOT + "turns/" + cluster + "/" + pool, ClaimedPool.class);
    }
}
