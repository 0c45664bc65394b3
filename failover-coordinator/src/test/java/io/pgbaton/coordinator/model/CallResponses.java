package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Computes the model's response to each call, including the false responses that disable a {@link
 * Fix}.
 */
final class CallResponses {

    private static final Set<Task.What> RECOVERY =
            Set.of(Task.What.RECOVER, Task.What.RESUME, Task.What.ABANDON, Task.What.SWITCH_OVER);

    private CallResponses() {}

    /**
     * Executes a call.
     *
     * @param world the state, which is changed in place
     * @param late whether the call's wait has timed out
     * @param variant selects the response if there are several possible ones
     * @return the response, or null if the call's condition is not yet true
     */
    static @Nullable Reply answer(
            World world, RunningTask proc, Call call, boolean late, int variant) {
        return switch (call) {
            case Call.Connect connect -> connect(world, proc, connect);
            case Call.Ping ping -> ping(world, proc, ping, late);
            case Call.Query query -> query(world, proc, query, late);
            case Call.Listing listing -> list(world, proc, listing, variant);
            case Call.Commit commit -> commit(world, commit);
        };
    }

    private static Reply connect(World world, RunningTask proc, Call.Connect call) {
        if (fakesPromise(proc, call.node())) {
            return new Reply.Connected();
        }
        int node = world.cluster.index(call.node());
        if (!world.reaches(proc.site(), node)) {
            return ModelServer.silent();
        }
        boolean refused = !world.nodes[node].up && !Copy.answersFor(world, node);
        if (call.thread().startsWith(TaskExecution.EARLY_FENCE)
                && !world.cluster.setup.fenceReaches()) {
            refused = true;
        }
        boolean oldPrimary = call.node().equals(world.etcd.topology().primary());
        if (!world.cluster.setup.has(Fix.READOPTION)
                && call.thread().equals("main")
                && call.control()
                && oldPrimary
                && RECOVERY.contains(proc.execution().task().what())) {
            refused = true;
        }
        return refused ? Reply.failed(NodeException.Kind.REFUSED) : new Reply.Connected();
    }

    /**
     * Returns whether a disabled fix makes the model report, to a site that keeps the primary role,
     * that this node's promise was raised although the node was not contacted.
     */
    private static boolean fakesPromise(RunningTask proc, String node) {
        WorldSetup setup = proc.site().setup;
        return proc.execution().task().what() == Task.What.KEEP
                && (!setup.has(Fix.KEPT_BY_PROMISE)
                        || (!setup.has(Fix.EVERY_FAR_NODE) && !node.equals("y")));
    }

    /**
     * Responds to a ping. A postmaster with a pending reload reads its configuration files before
     * it accepts a connection [T13].
     */
    private static @Nullable Reply ping(
            World world, RunningTask proc, Call.Ping call, boolean late) {
        int index = world.cluster.index(call.node());
        Node node = world.nodes[index];
        if (!world.reaches(proc.site(), index)) {
            return ModelServer.silent();
        }
        if (!node.up) {
            return Reply.failed(NodeException.Kind.REFUSED);
        }
        boolean reported =
                !world.cluster.setup.has(Fix.POSTMASTER_ASKED)
                        || ModelSettings.standstillLies(world, proc, index);
        if (node.reloadAsked && !reported) {
            return late ? ModelServer.silent() : null;
        }
        return new Reply.Connected();
    }

    private static @Nullable Reply query(
            World world, RunningTask proc, Call.Query call, boolean late) {
        if (!proc.has(call.session())) {
            return Reply.failed(NodeException.Kind.BROKEN);
        }
        if (fakesPromise(proc, call.node())) {
            return call.changes() ? Reply.is(true) : Reply.none("setting");
        }
        ModelServer.Statement statement = call.statement();
        int node = world.cluster.index(call.node());
        boolean answers = late && statement.onTimeout() == ModelServer.OnTimeout.ANSWERS;
        Reply reply = execute(new ModelServer.Sent(world, node, proc, call, answers));
        return reply == null && late ? ModelServer.silent() : reply;
    }

    /**
     * Returns the immediate response to a call that only reads, or null if the call must wait for
     * its turn.
     *
     * @param proc the task that owns the session; a session that it has opened since counts as open
     */
    static @Nullable Reply look(World world, RunningTask proc, Call.Query call) {
        boolean looks = call.statement().sort() == ModelServer.Sort.LOOK && !call.waits();
        if (!looks || proc.lost(call.session())) {
            return null;
        }
        int node = world.cluster.index(call.node());
        return execute(new ModelServer.Sent(world, node, proc, call, false));
    }

    private static @Nullable Reply execute(ModelServer.Sent sent) {
        return Copy.answersFor(sent.world(), sent.node())
                ? Copy.execute(sent)
                : sent.call().statement().effect().on(sent);
    }

    private static Reply commit(World world, Call.Commit call) {
        List<Call.Write> writes =
                world.cluster.setup.has(Fix.GIVING_FIRST)
                        ? call.writes()
                        : call.writes().stream().map(CallResponses::withoutGiving).toList();
        Optional<Etcd> next = world.etcd.commit(call.fence(), writes);
        if (next.isEmpty()) {
            return new Reply.Committed(0);
        }
        world.etcd = next.get();
        return new Reply.Committed(world.etcd.revision());
    }

    private static Call.Write withoutGiving(Call.Write write) {
        String json = write.json();
        if (json == null || !write.path().equals(Key.recovery(WorldSetup.CLUSTER).path())) {
            return write;
        }
        Journal journal =
                Etcd.only(step -> !step.equals(Journal.GIVING), Etcd.value(json, Journal.class));
        return new Call.Write(write.path(), write.expected(), Etcd.json(journal), write.leased());
    }

    /** Returns the number of different responses that etcd may give to a starting task. */
    static int variants(World world, Task.What task) {
        boolean lies = !world.cluster.setup.has(Fix.MAJORITY) && RECOVERY.contains(task);
        return lies ? 1 + weaker(world.etcd.topology().rule()).size() : 1;
    }

    private static Reply list(World world, RunningTask proc, Call.Listing call, int variant) {
        Store.Snapshot truth = world.etcd.list(call.prefix());
        if (!RECOVERY.contains(proc.execution().task().what())) {
            return new Reply.Listed(truth);
        }
        List<Store.RawEntry> reported = new ArrayList<>();
        for (Store.RawEntry entry : truth.entries()) {
            reported.add(
                    responseEntry(world.cluster.setup, proc.execution().task(), entry, variant));
        }
        return new Reply.Listed(new Store.Snapshot(truth.revision(), reported));
    }

    private static Store.RawEntry responseEntry(
            WorldSetup setup, Task task, Store.RawEntry entry, int variant) {
        Object value = null;
        if (entry.path().equals(Key.topology(WorldSetup.CLUSTER).path())) {
            Topology topology = Etcd.value(entry.json(), Topology.class);
            if (!setup.has(Fix.PENDING_COUNTS)) {
                value = topology.withPending(null);
            }
            if (!setup.has(Fix.RULES_IN_SWITCHOVER) && task.what() == Task.What.SWITCH_OVER) {
                value =
                        topology.withRule(
                                WorldSetup.rule(
                                        topology.epoch().number(),
                                        topology.primary(),
                                        Set.of(task.node()),
                                        1),
                                topology.why());
            }
            if (!setup.has(Fix.MAJORITY) && variant > 0) {
                QuorumRule weaker = weaker(topology.rule()).get(variant - 1);
                value = topology.withRule(weaker, topology.why());
            }
        } else if (entry.path().startsWith(Key.epochsPrefix(WorldSetup.CLUSTER))
                && !setup.has(Fix.UNSEALED_COUNTS)) {
            EpochRecord record = Etcd.value(entry.json(), EpochRecord.class);
            if (record.outcome() != EpochRecord.Outcome.SEALED) {
                value =
                        new EpochRecord(
                                record.epoch(),
                                record.outcome(),
                                null,
                                record.journal(),
                                record.toReclone());
            }
        }
        if (entry.path().startsWith(Key.epochsPrefix(WorldSetup.CLUSTER))
                && !(setup.has(Fix.UNFOLLOWED_FORGOTTEN) && setup.has(Fix.BRANCHES_COMPARED))) {
            EpochRecord record = Etcd.value(entry.json(), EpochRecord.class);
            value =
                    new EpochRecord(
                            record.epoch(),
                            record.outcome(),
                            record.rule(),
                            null,
                            record.toReclone());
        }
        return value == null
                ? entry
                : new Store.RawEntry(
                        entry.path(),
                        Etcd.json(value),
                        entry.createRevision(),
                        entry.modRevision());
    }

    /**
     * Returns one rule for each set of N - n + 1 voters, which is satisfied when that set is
     * revoked, even if the set is not a majority.
     */
    static List<QuorumRule> weaker(QuorumRule rule) {
        List<String> voters = List.copyOf(rule.voters());
        int enough = voters.size() - rule.n() + 1;
        List<QuorumRule> rules = new ArrayList<>();
        for (int set = 1; set < 1 << voters.size(); set++) {
            if (Integer.bitCount(set) == enough) {
                Set<String> some = new TreeSet<>();
                for (int i = 0; i < voters.size(); i++) {
                    if ((set & 1 << i) != 0) {
                        some.add(voters.get(i));
                    }
                }
                rules.add(WorldSetup.rule(rule.epoch().number(), rule.primary(), some, 1));
            }
        }
        return rules;
    }
}
