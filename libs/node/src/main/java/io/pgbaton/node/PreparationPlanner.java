package io.pgbaton.node;

import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreAccessDenied;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operations.rejoin.Preparation;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides the next action of {@code node prepare} from etcd and from the node's data directory. */
final class PreparationPlanner {

    private static final String NO_ETCD = "etcd is unreachable";

    private final PreparationContext context;
    private final Store store;
    private final DataDirectory directory;
    private final PrepareOptions options;
    private final SitePreparationSteps site;
    private String etcdFailure = NO_ETCD;

    PreparationPlanner(
            PreparationContext context,
            Store store,
            DataDirectory directory,
            PrepareOptions options,
            SitePreparationSteps site) {
        this.context = context;
        this.store = store;
        this.directory = directory;
        this.options = options;
        this.site = site;
    }

    /** Returns the plan for the current state of the cluster, or empty if etcd is unavailable. */
    Optional<PreparationPlan> plan() {
        try {
            return Optional.of(site.planAfterQueries(this::readPlan));
        } catch (StoreUnavailable e) {
            etcdFailure = describe(e);
            return Optional.empty();
        }
    }

    private PreparationPlan readPlan() {
        return PreparationPlan.at(
                ClusterSnapshot.read(store, context.cluster(store)),
                options.node(),
                this::localState,
                site);
    }

    private Preparation.Node localState(
            ClusterSpec spec, Preparation.EtcdState known, SiteRecord.@Nullable BranchPoint left) {
        HeldData held = new HeldData(options.node(), directory, options.newBinaries());
        return new Preparation.Node(
                options.node(),
                directory.promise(),
                directory.isStandby(),
                options.recloneObjection(spec, known, left, directory.data()).isEmpty()
                        && (options.reclone() || !held.isOnlySuspected(spec, known)));
    }

    /** Reads the plan from etcd again. Returns empty if its action is no longer {@code follow}. */
    Optional<PreparationPlan> replanIfUnchanged(Preparation.BecomeStandby follow) {
        return plan().filter(now -> now.preparation().equals(follow));
    }

    /** Returns whether etcd has the cluster, or empty if etcd is unavailable. */
    Optional<Boolean> isClusterDeclared(String cluster) {
        try {
            return Optional.of(!ClusterSnapshot.read(store, cluster).unknown());
        } catch (StoreUnavailable e) {
            etcdFailure = describe(e);
            return Optional.empty();
        }
    }

    /** Returns why etcd was unavailable when a method of this class last failed to read it. */
    String etcdFailure() {
        return etcdFailure;
    }

    /** Returns the message for a failed etcd request. */
    static String describe(StoreUnavailable why) {
        return why instanceof StoreAccessDenied ? "etcd: " + why.getMessage() : NO_ETCD;
    }
}
