package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.operations.readiness.FailoverSlots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The complete state of the model at one moment: the nodes, etcd, the deciders' running tasks, and
 * the commits that were acknowledged to clients.
 *
 * <p>With two sites, one site is selected: {@link #cluster}, {@link #etcd} and "the decider" refer
 * to it. Each move {@linkplain #selectSite selects} the site that it applies to.
 */
final class World {

    static final SyncStandbyNames NO_STANDBY =
            SyncStandbyNames.parse(StandbyNames.UNSATISFIABLE.value());

    Cluster cluster;
    final Node[] nodes;
    Etcd etcd;

    /** The etcd of the site that is not selected, or null if there is only one site. */
    @Nullable Etcd farEtcd;

    /** Whether the link between the sites is down. */
    boolean cut;

    /** The copy that responds at a node's address, or null if every address points to its node. */
    @Nullable Copy impostorCopy;

    List<RunningTask> tasks;
    Budget budget;

    /** The newest acknowledged record of each epoch. */
    Map<Integer, Wal> acknowledged;

    /** The violation that occurred in the last step, or null. */
    @Nullable String violation;

    private int owned;

    private World(
            Cluster cluster,
            Node[] nodes,
            Etcd etcd,
            Budget budget,
            Map<Integer, Wal> acknowledged) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.etcd = etcd;
        this.budget = budget;
        this.acknowledged = acknowledged;
        this.tasks = List.of();
    }

    /** Returns the initial state for the cluster's setup. */
    static World of(Cluster cluster, Budget budget) {
        return cluster.setup.legacy() ? legacy(cluster, budget) : adopted(cluster, budget);
    }

    /** Returns an adopted cluster, in which all standbys follow p and all settings are loaded. */
    private static World adopted(Cluster cluster, Budget budget) {
        Etcd etcd = Etcd.adopted(cluster.setup.adopted());
        Wal log = Wal.first("p");
        Node[] nodes = new Node[cluster.size()];
        SyncStandbyNames rule =
                SyncStandbyNames.parse(etcd.topology().rule().standbyNames().value());
        nodes[0] = new Node(log, rule);
        nodes[0].promised = "1_" + etcd.token();
        nodes[0].slots = 1;
        if (cluster.setup.consumer()) {
            nodes[0].fileStandbySlots = FailoverSlots.settingFor(etcd.topology().rule());
            nodes[0].standbySlots = nodes[0].fileStandbySlots;
        }
        for (int i = 1; i < nodes.length; i++) {
            Node standby = new Node(log, NO_STANDBY);
            standby.standby = true;
            if (!cluster.setup.has(Fix.STANDBYS_BLOCK_CONSUMERS)) {
                standby.fileStandbySlots = "";
                standby.standbySlots = "";
            }
            nodes[i] = standby;
            if (!cluster.declares(i)) {
                standby.up = false;
                continue;
            }
            standby.promised = nodes[0].promised;
            standby.fileUpstream =
                    new Node.Upstream(cluster.conninfo(i, 0), "pgbaton_1_" + cluster.name(i));
            standby.upstream = standby.fileUpstream;
            standby.followed = standby.fileUpstream;
            standby.from = 0;
            standby.senderNames = rule;
        }
        World world = new World(cluster, nodes, etcd, budget, new TreeMap<>(Map.of(1, log)));
        world.farEtcd = cluster.setup.sites() ? Etcd.following(etcd.topology()) : null;
        return world;
    }

    /**
     * Returns a cluster that was set up manually, without promises, slots, a marker or data in
     * etcd.
     */
    private static World legacy(Cluster cluster, Budget budget) {
        World world = adopted(cluster, budget);
        world.etcd = Etcd.empty(cluster.setup.adopted());
        Wal log = Wal.unmarked("p");
        world.acknowledged = Map.of(1, log);
        for (int i = 0; i < world.nodes.length; i++) {
            Node node = world.change(i);
            node.log = log;
            node.promised = "";
            node.slots = 0;
            node.names = world.nodes[0].names;
            node.fileNames = node.names;
            node.fileUpstream = new Node.Upstream(node.fileUpstream.conninfo(), "");
            node.upstream = node.fileUpstream;
            node.followed = node.fileUpstream;
        }
        return world;
    }

    World copy() {
        World copy = new World(cluster, nodes.clone(), etcd, budget, acknowledged);
        copy.tasks = tasks;
        copy.farEtcd = farEtcd;
        copy.cut = cut;
        copy.impostorCopy = impostorCopy;
        return copy;
    }

    /** Selects a site. This does not change the modeled state. */
    void selectSite(Cluster site) {
        if (site != cluster) {
            Etcd theirs = Objects.requireNonNull(farEtcd);
            farEtcd = etcd;
            etcd = theirs;
            cluster = site;
        }
    }

    /** Returns a copy in which this site is selected. */
    World at(Cluster site) {
        World copy = copy();
        copy.selectSite(site);
        return copy;
    }

    /** Returns whether the state of the link lets a site reach a node. */
    boolean reaches(Cluster site, int node) {
        return !cut || site.has(node);
    }

    /** Cuts the link between the sites, and ends every stream and session that crosses it. */
    void cutLink() {
        cut = true;
        for (int i = 0; i < nodes.length; i++) {
            if (nodes[i].from >= 0 && !reaches(cluster.siteOf(i), nodes[i].from)) {
                change(i).disconnect();
            }
        }
        endSessions((proc, node) -> !reaches(proc.site(), cluster.index(node)));
    }

    /**
     * Makes a node's address point to a copy or, with null, to the node again. Ends the sessions to
     * that address.
     */
    void redirect(int node, @Nullable Copy to) {
        impostorCopy = to;
        endSessions((proc, at) -> at.equals(cluster.name(node)));
    }

    /** Returns whether the budget allows the decider to start one more epoch. */
    boolean epochLeft() {
        if (farEtcd == null) {
            return etcd.highestEpoch() < budget.epochs();
        }
        long begun = etcd.epochs().stream().filter(record -> record.epoch().number() > 1).count();
        return begun + 1 < budget.epochs();
    }

    /**
     * Returns whether a task belongs to the decider that currently holds the selected site's lease.
     */
    boolean decides(RunningTask proc) {
        return proc.state() == RunningTask.State.DECIDES && proc.site() == cluster;
    }

    /** Returns the node for modification, after copying it if it is shared with another state. */
    Node change(int node) {
        if ((owned & 1 << node) == 0) {
            nodes[node] = nodes[node].copy();
            owned |= 1 << node;
        }
        return nodes[node].changing();
    }

    void kill(int node) {
        change(node).kill();
        for (int i = 0; i < nodes.length; i++) {
            if (nodes[i].from == node) {
                change(i).disconnect();
            }
        }
        endSessions((proc, at) -> at.equals(cluster.name(node)));
    }

    private void endSessions(BiPredicate<RunningTask, String> toNode) {
        List<RunningTask> left = new ArrayList<>();
        for (RunningTask proc : tasks) {
            RunningTask now = proc;
            for (String session : proc.execution().sessions) {
                if (now.has(session) && toNode.test(proc, Sessions.nodeOf(session))) {
                    now = now.losing(session);
                }
            }
            left.add(now);
        }
        tasks = left;
        tidy();
    }

    /** Ends all control sessions on a node except the given one, and returns their number (I11). */
    int endOthers(int node, int proc, String session) {
        int ended = 0;
        List<RunningTask> all = new ArrayList<>();
        for (RunningTask other : tasks) {
            RunningTask now = other;
            for (String id : other.execution().sessions) {
                boolean self = other.id() == proc && id.equals(session);
                if (!self && now.has(id) && Sessions.controls(id, cluster.name(node))) {
                    now = now.losing(id);
                    ended++;
                }
            }
            all.add(now);
        }
        tasks = all;
        return ended;
    }

    void replace(RunningTask proc) {
        List<RunningTask> all = new ArrayList<>(tasks.size());
        for (RunningTask old : tasks) {
            RunningTask now = old.id() == proc.id() ? proc : old;
            if (!now.calls().isEmpty()) {
                all.add(now);
            }
        }
        tasks = all;
    }

    RunningTask begin(Task task) {
        if (!writes()) {
            // Every task that wrote to etcd has ended or lost the lease, so the revisions can be
            // reset.
            etcd = etcd.countedAnew();
        }
        List<RunningTask> all = new ArrayList<>(tasks);
        int id = 1;
        while (taken(id)) {
            id++;
        }
        RunningTask proc = RunningTask.begin(id, cluster.book.begin(task));
        all.add(proc);
        tasks = all;
        return proc;
    }

    /** Removes the tasks that have ended. */
    private void tidy() {
        List<RunningTask> left = new ArrayList<>(tasks.size());
        for (RunningTask proc : tasks) {
            if (!proc.calls().isEmpty()) {
                left.add(proc);
            }
        }
        tasks = left;
    }

    private boolean taken(int id) {
        for (RunningTask proc : tasks) {
            if (proc.id() == id) {
                return true;
            }
        }
        return false;
    }

    RunningTask proc(int id) {
        for (RunningTask proc : tasks) {
            if (proc.id() == id) {
                return proc;
            }
        }
        throw new IllegalStateException("no process " + id);
    }

    /** Makes the decider lose its lease to a successor. */
    void loseLease(RunningTask.State fate) {
        etcd = etcd.elected();
        if (etcd.suspicion().isPresent()) {
            violation = "a suspicion outlives its decider's lease";
        }
        tasks = tasks.stream().map(p -> decides(p) ? p.in(fate) : p).toList();
        tidy();
    }

    /** Returns whether a task occupies the decider's main thread. */
    boolean busy() {
        for (RunningTask proc : tasks) {
            if (proc.busy() && proc.site() == cluster) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the decider is running a task that writes to etcd. */
    private boolean writes() {
        for (RunningTask proc : tasks) {
            if (decides(proc) && proc.execution().task().what().writes()) {
                return true;
            }
        }
        return false;
    }

    int primary() {
        return cluster.index(etcd.topology().primary());
    }

    long hash() {
        long h = StateHash.of(stores(), budget.hash());
        if (impostorCopy != null) {
            h = StateHash.of(h, impostorCopy.hash());
        }
        for (Node node : nodes) {
            h = StateHash.of(h, node.hash());
        }
        for (Map.Entry<Integer, Wal> entry : acknowledged.entrySet()) {
            h = StateHash.of(StateHash.of(h, entry.getKey()), entry.getValue().hash);
        }
        long running = 0;
        for (RunningTask proc : tasks) {
            // A sum makes the hash independent of the order in which the tasks started.
            running += StateHash.of(StateHash.SEED, proc.hash());
        }
        return StateHash.of(h, running);
    }

    /**
     * Returns a hash of both sites' etcd and the link, which does not depend on the selected site.
     */
    private long stores() {
        if (farEtcd == null) {
            return etcd.hash();
        }
        long here = StateHash.of(etcd.hash(), cluster.site);
        return StateHash.of(here + StateHash.of(farEtcd.hash(), cluster.remote.site), cut ? 1 : 0);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < nodes.length; i++) {
            Node n = nodes[i];
            if (!cluster.declares(i)) {
                continue;
            }
            text.append(
                    "   %s: %s %s%s log[%s] follows %s (file %s) from %s promise %s names %s (file %s) slots %d%s%n"
                            .formatted(
                                    cluster.name(i),
                                    n.up ? "up" : "DOWN",
                                    n.standby ? "standby" : "PRIMARY",
                                    n.promoting ? " PROMOTING" : "",
                                    n.log,
                                    upstream(n.followed),
                                    upstream(n.fileUpstream),
                                    n.from < 0 ? "-" : cluster.name(n.from),
                                    n.promised,
                                    n.names,
                                    n.fileNames,
                                    n.slots,
                                    n.paused ? " paused" : ""));
        }
        text.append("   acknowledged ").append(acknowledged).append('\n');
        cluster.sites().forEach(site -> at(site).tellStore(text));
        text.append(cut ? "   the link is cut\n" : "");
        for (RunningTask p : tasks) {
            text.append(
                    "   #%d %s %s: %s%n"
                            .formatted(p.id(), p.execution().task(), p.state(), p.calls()));
        }
        return text.toString();
    }

    private void tellStore(StringBuilder text) {
        text.append(("   etcd " + cluster.site).stripTrailing())
                .append(": ")
                .append(etcd.topology().rule());
        text.append(" pending ").append(etcd.topology().pending());
        etcd.open()
                .ifPresent(j ->
                        text.append(" | journal ")
                                .append(j.epoch())
                                .append(' ')
                                .append(j.phase())
                                .append(j.handingOverSite() ? " gives" : "")
                                .append(j.awaitingBaton() ? " awaits" : ""));
        text.append(" | token ").append(etcd.token()).append('\n');
    }

    private String upstream(Node.Upstream to) {
        int target = cluster.target(to.conninfo());
        return target < 0 ? "-" : cluster.name(target) + "/" + to.slot().replace("pgbaton_", "");
    }
}
