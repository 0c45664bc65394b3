package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationResult;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Submits an operator's requests to the local decider of a cluster with two sites. */
public final class SiteRequests {
    private final RequestClient requests;

    /**
     * Creates a client for one cluster.
     *
     * @param clock the source of the requests' timestamps
     */
    public SiteRequests(Store store, String cluster, InstantSource clock) {
        this.requests = new RequestClient(store, cluster, clock);
    }

    /**
     * Returns the cluster's two sites.
     *
     * @throws RequestFailedException if the cluster has only one site
     */
    public Sites sites() {
        return DeclaredFile.of(requests.store(), requests.cluster())
                .read()
                .map(ClusterSpec::sites)
                .orElseThrow(() ->
                        new RequestFailedException(
                                "the cluster file of %s has no spec.sites; see docs/operate/sites.md for how to add a second site"
                                        .formatted(requests.cluster())));
    }

    /**
     * Requests that this site become the active one, and waits for the request to end.
     *
     * @param force the parameters of a forced failover; null for a planned site switchover
     * @param progress called at each poll after the request has started, with the latest journal
     * @param sleep waits for the given number of milliseconds
     * @throws RequestFailedException if the request does not end in time, or another request
     *     replaces it
     */
    public SiteActivationRequest requestActivation(
            Requester requester,
            boolean dryRun,
            SiteActivationRequest.@Nullable Force force,
            BiConsumer<SiteActivationRequest, Optional<Journal>> progress,
            LongConsumer sleep) {
        OperationRecord submitted =
                requests.submit(
                        requests.record(
                                        OperationType.SITE_TAKE,
                                        requester,
                                        "force",
                                        force != null,
                                        "fenced",
                                        force != null && force.fenced())
                                .asDryRun(dryRun),
                        requester,
                        Key.siteTake(requests.cluster()),
                        SiteActivationRequest.request(
                                requester.id(), requester.author(), requests.now(), dryRun, force),
                        known -> known.waiting() && !known.expired(requests.now()),
                        _ -> "check it with pgbaton status, and try again in a minute");
        return new OperationWait(
                        new EtcdOperations(requests.store(), requests.cluster(), requests.clock()),
                        requests.clock(),
                        sleep)
                .await(
                        submitted,
                        running ->
                                progress.accept(
                                        running.request(SiteActivationRequest.class),
                                        running.journal()))
                .request(SiteActivationRequest.class);
    }

    /**
     * Records that an operator has dealt with the data directories that this site's nodes saved
     * when they rejoined. Deletes no files.
     *
     * @return the affected rejoin records, as they were before the change
     */
    public List<Rejoin> acknowledge(Requester requester) {
        Store store = requests.store();
        List<Rejoin> seen = new ArrayList<>();
        List<Change<Rejoin>> changes = new ArrayList<>();
        for (Store.RawEntry entry : store.list(Key.rejoinsPrefix(requests.cluster())).entries()) {
            Versioned<Rejoin> found = store.read(entry, Rejoin.class);
            Rejoin rejoin = found.value();
            if (rejoin.kept() != null) {
                changes.add(
                        Change.replace(
                                Key.rejoin(requests.cluster(), rejoin.epoch(), rejoin.node()),
                                found,
                                rejoin.acknowledged()));
                seen.add(rejoin);
            }
        }
        OperationRecord operation =
                requests.record(
                                OperationType.SITE_ACK,
                                requester,
                                "nodes",
                                seen.stream().map(Rejoin::node).toList())
                        .withResult(
                                seen.isEmpty()
                                        ? OperationResult.UNCHANGED
                                        : OperationResult.SUCCEEDED,
                                null);
        if (!requests.log().commit(operation, requester, changes)) {
            throw new RequestFailedException("a rejoin record was changed concurrently; try again");
        }
        return seen;
    }

    /**
     * Refuses an operation that does not support a second site.
     *
     * @param what the operation's name in the error message
     * @throws RequestFailedException if the cluster has two sites
     */
    public static void refuseIfTwoSites(ClusterSpec spec, String what) {
        if (spec.sites() != null) {
            throw new RequestFailedException(
                    "%s has two sites, but %s supports only one; remove the second site first, and add it again afterwards (docs/operate/sites.md)"
                            .formatted(spec.name(), what));
        }
    }

    /**
     * Refuses an operation that only the active site can perform.
     *
     * @throws RequestFailedException if this is the standby site
     */
    static void requireActiveSite(Store store, String cluster, String what) {
        ClusterSnapshot snapshot = ClusterSnapshot.read(store, cluster);
        ClusterSpec spec = snapshot.declaredFile().readIfParsable().orElse(null);
        Sites sites = spec == null ? null : spec.sites();
        if (spec != null
                && sites != null
                && snapshot.get(Key.topology(cluster))
                        .filter(topology -> spec.isRemote(topology.value().primary()))
                        .isPresent()) {
            throw new RequestFailedException(
                    "site %s is the standby site, but %s can run only at the active site; connect to the etcd of site %s (--etcd)"
                            .formatted(sites.here(), what, sites.other()));
        }
    }
}
