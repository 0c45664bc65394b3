package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.FailoverRequest;
import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.IdentityOverride;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.Outlook;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.RestartRequest;
import io.pgbaton.cluster.domain.Restoration;
import io.pgbaton.cluster.domain.RestoredNode;
import io.pgbaton.cluster.domain.RoleSecrets;
import io.pgbaton.cluster.domain.SiteRecord;
import io.pgbaton.cluster.domain.SiteReport;
import io.pgbaton.cluster.domain.SiteTake;
import io.pgbaton.cluster.domain.StandingAlert;
import io.pgbaton.cluster.domain.StartToken;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.UpgradeRehearsal;
import io.pgbaton.cluster.domain.UpgradedNode;
import java.time.Instant;

/**
 * A key of the store with the type of its value; paths as architecture.md lists them.
 *
 * @param path the whole key
 * @param type the record that its JSON is read into
 */
public record Key<T>(String path, Class<T> type) {

    /** What all of pgbaton's keys begin with. */
    public static final String ROOT = "/pgbaton/v1/";

    /** Everything below one cluster. */
    public static String clusterPrefix(String cluster) {
        return clustersPrefix() + cluster + "/";
    }

    /** All clusters. */
    public static String clustersPrefix() {
        return ROOT + "clusters/";
    }

    /** The live monitors, leased. */
    public static String monitorsPrefix() {
        return ROOT + "monitors/";
    }

    /** The live coordinators, leased. */
    public static String coordinatorsPrefix() {
        return ROOT + "coordinators/";
    }

    /** The pools of a cluster. */
    public static String poolsPrefix(String cluster) {
        return ROOT + "pools/" + cluster + "/";
    }

    /** The pools of a cluster whose clients queue for an epoch that is not sealed yet. */
    public static String pausesPrefix(String cluster) {
        return ROOT + "pauses/" + cluster + "/";
    }

    /** The alerts of all clusters that stand. */
    public static String alertsPrefix() {
        return ROOT + "alerts/";
    }

    /** The alerts of a cluster that stand. */
    public static String alertsPrefix(String cluster) {
        return alertsPrefix() + cluster + "/";
    }

    /** An alert that stands. */
    public static Key<StandingAlert> alert(String cluster, String alert, String subject) {
        return new Key<>(alertsPrefix(cluster) + alert + "/" + subject, StandingAlert.class);
    }

    /** The epochs of a cluster. */
    public static String epochsPrefix(String cluster) {
        return clusterPrefix(cluster) + "epochs/";
    }

    /** The declared cluster: the YAML text as it was applied. */
    public static Key<StoredSpec> spec(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "spec", StoredSpec.class);
    }

    /** A declared cluster with parts that the first release does not know; see DeclaredFile. */
    public static Key<StoredSpec> file(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "file", StoredSpec.class);
    }

    /** The cluster file as a tool, such as a playbook, has applied it last. */
    public static Key<StoredSpec> appliedBy(String cluster, String tool) {
        return new Key<>(clusterPrefix(cluster) + "applied/" + tool, StoredSpec.class);
    }

    /** The nodes of a cluster whose file does not list them. */
    public static Key<Members> members(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "members", Members.class);
    }

    /** The servers that were identified as the cluster's nodes. */
    public static Key<Identities> identities(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "identities", Identities.class);
    }

    /** The token of a node's latest start; written on its host. */
    public static Key<StartToken> startToken(String cluster, String node) {
        return new Key<>(clusterPrefix(cluster) + "starts/" + node, StartToken.class);
    }

    /** The records of {@code pgbaton apply --trust}. */
    public static String overridesPrefix(String cluster) {
        return clusterPrefix(cluster) + "overrides/";
    }

    /** One record of {@code pgbaton apply --trust}; the keys sort by time. */
    public static Key<IdentityOverride> override(String cluster, Instant at, String node) {
        return new Key<>(
                overridesPrefix(cluster) + String.format("%015d/%s", at.toEpochMilli(), node),
                IdentityOverride.class);
    }

    /** Leased: who decides. Its create revision is the fencing token. */
    public static Key<Member> decider(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "decider", Member.class);
    }

    public static Key<Topology> topology(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "topology", Topology.class);
    }

    /** The journal of the running (or last) recovery. */
    public static Key<Journal> recovery(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "recovery", Journal.class);
    }

    public static Key<EpochRecord> epoch(String cluster, Epoch epoch) {
        return new Key<>(
                epochsPrefix(cluster) + String.format("%012d", epoch.number()), EpochRecord.class);
    }

    /** How nodes of a cluster came back. */
    public static String rejoinsPrefix(String cluster) {
        return clusterPrefix(cluster) + "rejoins/";
    }

    /** How a node came back into an epoch; written on its host before it starts. */
    public static Key<Rejoin> rejoin(String cluster, Epoch epoch, String node) {
        return new Key<>(
                rejoinsPrefix(cluster) + String.format("%012d/%s", epoch.number(), node),
                Rejoin.class);
    }

    /** Leased: the primary is suspected. */
    public static Key<Suspicion> suspicion(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "suspicion", Suspicion.class);
    }

    /** What would come of it if one part more were lost. */
    public static Key<Outlook> outlook(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "outlook", Outlook.class);
    }

    public static Key<Hold> hold(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "hold", Hold.class);
    }

    /** The newest planned switchover that somebody asked for, with what became of it. */
    public static Key<SwitchoverRequest> switchover(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "switchover", SwitchoverRequest.class);
    }

    /** The newest failover that somebody ordered by hand, with what became of it. */
    public static Key<FailoverRequest> failover(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "failover", FailoverRequest.class);
    }

    /**
     * A person's consent to continue from the nodes' own records, as etcd's are lost or too old.
     */
    public static Key<Consent> consent(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "consent", Consent.class);
    }

    /** That the cluster's keys were put back from a file, and may be too old. */
    public static Key<PutBack> putBack(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "put-back", PutBack.class);
    }

    /** The newest rolling restart that somebody asked for, with how far it is. */
    public static Key<RestartRequest> restart(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "restart", RestartRequest.class);
    }

    /** The newest order that the cluster goes back in time, with what became of it. */
    public static Key<Restoration> restoration(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "restoration", Restoration.class);
    }

    /** The present passwords of pgbaton's roles; there only while such an order runs. */
    public static Key<RoleSecrets> roleSecrets(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "role-secrets", RoleSecrets.class);
    }

    /** What the nodes of a cluster do for such an order. */
    public static String restoredPrefix(String cluster) {
        return clusterPrefix(cluster) + "restored/";
    }

    /** What a node does for such an order; written on its host. */
    public static Key<RestoredNode> restored(String cluster, String node) {
        return new Key<>(restoredPrefix(cluster) + node, RestoredNode.class);
    }

    /** The newest order that a cluster gets another major version, with what became of it. */
    public static Key<MajorUpgrade> majorUpgrade(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "major-upgrade", MajorUpgrade.class);
    }

    /** How the newest rehearsal of such an order went. */
    public static Key<UpgradeRehearsal> rehearsal(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "rehearsal", UpgradeRehearsal.class);
    }

    /** What the nodes of a cluster do for such an order. */
    public static String upgradedPrefix(String cluster) {
        return clusterPrefix(cluster) + "upgraded/";
    }

    /** What a node does for such an order; written on its host. */
    public static Key<UpgradedNode> upgraded(String cluster, String node) {
        return new Key<>(upgradedPrefix(cluster) + node, UpgradedNode.class);
    }

    /** What the decider has found out of the two sites, and goes by. */
    public static Key<SiteRecord> site(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "site", SiteRecord.class);
    }

    /** Both sites as the decider saw them last. */
    public static Key<SiteReport> siteReport(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "site-report", SiteReport.class);
    }

    /** The newest order that this site is to serve, with what became of it. */
    public static Key<SiteTake> siteTake(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "site-take", SiteTake.class);
    }

    /** The automatic failovers of all clusters that were begun lately. */
    public static Key<FleetLedger> fleet() {
        return new Key<>(ROOT + "fleet/recoveries", FleetLedger.class);
    }

    /** The newest refusal of the decider, so that `status` can say why nothing happens. */
    public static Key<Refusal> refusal(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "refusal", Refusal.class);
    }

    /** What the decider holds of a primary that is not healthy; absent while it is. */
    public static Key<StandingVerdict> verdict(String cluster) {
        return new Key<>(clusterPrefix(cluster) + "verdict", StandingVerdict.class);
    }

    public static Key<Member> monitor(String vantage, String id) {
        return new Key<>(monitorsPrefix() + vantage + "/" + id, Member.class);
    }

    /** The vantage in the path of a monitor's key. */
    public static String vantage(String monitorPath) {
        String rest = monitorPath.substring(monitorsPrefix().length());
        return rest.substring(0, rest.indexOf('/'));
    }

    public static Key<Member> coordinator(String id) {
        return new Key<>(coordinatorsPrefix() + id, Member.class);
    }

    /** The pool-configurators that run, leased. */
    public static String configuratorsPrefix() {
        return ROOT + "configurators/live/";
    }

    /** Those that have ever run, so that one is missed. */
    public static String configuratorsKnownPrefix() {
        return ROOT + "configurators/known/";
    }

    public static Key<Configurator> configurator(String id) {
        return new Key<>(configuratorsPrefix() + id, Configurator.class);
    }

    /** See {@link #configuratorsKnownPrefix}. */
    public static Key<Configurator> knownConfigurator(String id) {
        return new Key<>(configuratorsKnownPrefix() + id, Configurator.class);
    }

    public static Key<AppliedPool> pool(String cluster, String pool) {
        return new Key<>(poolsPrefix(cluster) + pool, AppliedPool.class);
    }

    public static Key<PausedPool> pause(String cluster, String pool) {
        return new Key<>(pausesPrefix(cluster) + pool, PausedPool.class);
    }

    /** What a person has taken out of a pool. */
    public static Key<ByHand> byHand(String cluster, String pool) {
        return new Key<>(ROOT + "by-hand/" + cluster + "/" + pool, ByHand.class);
    }

    /** Who gives a pool its orders, where only one may. */
    public static Key<ClaimedPool> poolClaim(String cluster, String pool) {
        return new Key<>(ROOT + "turns/" + cluster + "/" + pool, ClaimedPool.class);
    }
}
