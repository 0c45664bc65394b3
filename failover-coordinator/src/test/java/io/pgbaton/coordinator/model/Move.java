package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Journal;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One possible next event in the model. {@link Moves} enumerates them. */
sealed interface Move {

    /** Applies the move to the state, in place, and returns whether the move was possible. */
    boolean happen(World world);

    /** An event on one node that is not a decider's call. */
    enum Event {
        COMMITS("a client commits on"),
        ACKNOWLEDGES("ACKNOWLEDGED by"),
        CONNECTS("connects to its primary:"),
        FLUSHES("flushes the next record:"),
        LOSES_STREAM("loses its stream:"),
        READS_FILES("postmaster reads its files:"),
        STARTUP_READS("startup process reads its files:"),
        RECEIVER_ENDS("walreceiver ends:"),
        PAUSES("startup process pauses:"),
        SENDER_READS("walsender reads its files, that of"),
        PROMOTED("promotion takes effect:"),
        DIES_PROMOTING("KILLED between standby.signal's removal and the timeline switch:"),
        KILLED("KILLED:"),
        RAISED("max_connections is raised for the next start:"),
        STARTS("starts as it is:"),
        PREPARED("prepared, and starts:"),
        PREPARED_WITHOUT_ETCD("prepared without etcd, and starts:");

        final String text;

        Event(String text) {
            this.text = text;
        }
    }

    /** An event on the given node. */
    record OfNode(Event event, int node) implements Move {

        private static final OfNode[][] ALL = all();

        private static OfNode[][] all() {
            OfNode[][] all = new OfNode[Event.values().length][WorldSetup.ALL.size()];
            for (Event event : Event.values()) {
                for (int node = 0; node < WorldSetup.ALL.size(); node++) {
                    all[event.ordinal()][node] = new OfNode(event, node);
                }
            }
            return all;
        }

        /** Returns a cached instance. */
        static OfNode of(Event event, int node) {
            return ALL[event.ordinal()][node];
        }

        @Override
        public boolean happen(World world) {
            return NodeEvents.happen(world, event, node);
        }

        @Override
        public String toString() {
            return event.text + " " + WorldSetup.ALL.get(node);
        }
    }

    /**
     * The model executes a decider's call and responds to it, and also to the following calls whose
     * order does not matter.
     *
     * @param late whether the call's wait has timed out
     * @param paid whether the wait would still have succeeded, so that the timeout counts against
     *     the budget
     */
    record Answer(int proc, Call call, boolean late, boolean paid, int variant) implements Move {
        @Override
        public boolean happen(World world) {
            RunningTask proc = world.proc(proc());
            world.selectSite(proc.site());
            Reply reply = CallResponses.answer(world, proc, call, late, variant);
            if (reply == null) {
                return false;
            }
            if (paid) {
                world.budget = world.budget.delays(world.budget.delays() - 1);
            }
            take(world, reply);
            return true;
        }

        private void take(World world, Reply reply) {
            RunningTask proc = world.proc(proc());
            if (proc.state() == RunningTask.State.STOPPED) {
                world.replace(proc.losing(((Call.Query) call).session()));
                return;
            }
            world.replace(
                    quietly(
                            world,
                            proc.at(proc.execution().after(world, proc, call.thread(), reply))));
        }

        /**
         * Responds immediately to the following calls that only read, or whose timing no other
         * party could observe.
         */
        private RunningTask quietly(World world, RunningTask from) {
            RunningTask now = from;
            for (Call next = quiet(world, now); next != null; next = quiet(world, now)) {
                if (changes(next)) {
                    world.replace(now);
                }
                Reply reply = CallResponses.answer(world, now, next, false, 0);
                if (reply == null) {
                    return now;
                }
                RunningTask then = changes(next) ? world.proc(proc()) : now;
                now = then.at(then.execution().after(world, then, next.thread(), reply));
            }
            return now;
        }

        private static boolean changes(Call call) {
            return call instanceof Call.Query query && query.changes();
        }

        private static @Nullable Call quiet(World world, RunningTask proc) {
            for (Call call : proc.execution().calls) {
                if (isQuiet(world, proc, call) && ready(world, proc, call)) {
                    return call;
                }
            }
            return null;
        }

        private static boolean isQuiet(World world, RunningTask proc, Call call) {
            return switch (call) {
                case Call.Connect connect -> !connect.control() || inVain(world, connect);
                case Call.Ping ping -> true;
                case Call.Query query ->
                        !proc.has(query.session())
                                || query.statement().sort() != ModelServer.Sort.LOUD;
                case Call.Listing listing -> false;
                case Call.Commit commit -> false;
            };
        }

        /**
         * Returns whether this is a connection of an early fence that cannot reach the old primary,
         * so that the time of its failure is irrelevant.
         */
        private static boolean inVain(World world, Call.Connect connect) {
            return connect.thread().startsWith(TaskExecution.EARLY_FENCE)
                    && !world.cluster.setup.fenceReaches();
        }

        private static boolean ready(World world, RunningTask proc, Call call) {
            boolean waits =
                    call instanceof Call.Ping || call instanceof Call.Query query && query.waits();
            return !waits || CallResponses.answer(world, proc, call, false, 0) != null;
        }

        @Override
        public String toString() {
            return "#" + proc + " " + call.thread() + " " + call + (late ? " (waited enough)" : "");
        }
    }

    /** The decider loses its lease, and another decider is elected. */
    record LeaseLost(RunningTask.State fate) implements Move {
        @Override
        public boolean happen(World world) {
            world.budget = world.budget.leases(world.budget.leases() - 1);
            world.loseLease(fate);
            return true;
        }

        @Override
        public String toString() {
            return "the lease is lost, the old decider "
                    + (fate == RunningTask.State.STOPPED ? "stops" : "goes on unaware");
        }
    }

    /**
     * The decider starts a task, which first reads etcd.
     *
     * @param variant selects the response if etcd has several possible ones
     */
    record Begin(Task task, int variant) implements Move {
        @Override
        public boolean happen(World world) {
            world.selectSite(task.cluster());
            Budget budget = world.budget;
            if (task.what() == Task.What.SWITCH_OVER || task.what() == Task.What.GIVE) {
                world.budget = budget.switchovers(budget.switchovers() - 1);
            } else if (task.what() == Task.What.SUSPECT || task.what() == Task.What.AWAIT) {
                world.budget = budget.suspicions(budget.suspicions() - 1);
            } else if (task.what() == Task.What.CHANGE_RULE
                    && world.etcd.topology().pending() == null) {
                world.budget = budget.rules(budget.rules() - 1);
            }
            RunningTask proc = world.begin(task);
            Call listing = proc.execution().calls.getFirst();
            return new Answer(proc.id(), listing, false, false, variant).happen(world);
        }

        @Override
        public String toString() {
            return "the decider begins: " + task;
        }
    }

    /** A move that applies to the decider of one of two sites. */
    record At(Cluster site, Move move) implements Move {
        @Override
        public boolean happen(World world) {
            world.selectSite(site);
            return move.happen(world);
        }

        @Override
        public String toString() {
            return "at " + site.site + " " + move;
        }
    }

    /** The link between the sites fails or recovers. */
    record Link(boolean cut) implements Move {
        @Override
        public boolean happen(World world) {
            if (cut == world.cut || (cut && world.budget.drops() == 0)) {
                return false;
            }
            if (cut) {
                world.budget = world.budget.drops(world.budget.drops() - 1);
                world.cutLink();
            } else {
                world.cut = false;
            }
            return true;
        }

        @Override
        public String toString() {
            return cut ? "the link is CUT" : "the link heals";
        }
    }

    /** A node's address starts to point to an old copy of the node, or points to the node again. */
    record Redirect(int node) implements Move {
        @Override
        public boolean happen(World world) {
            if (Copy.answersFor(world, node)) {
                world.redirect(node, null);
                return true;
            }
            if (!world.cluster.setup.copies()
                    || world.impostorCopy != null
                    || world.budget.drops() == 0) {
                return false;
            }
            world.budget = world.budget.drops(world.budget.drops() - 1);
            world.redirect(node, Copy.of(world, node));
            return true;
        }

        @Override
        public String toString() {
            return "the address is REDIRECTED, to a copy or back: " + WorldSetup.ALL.get(node);
        }
    }

    /** The site that hands over the baton stops its old primary. This does not count as a fault. */
    record Stop() implements Move {
        @Override
        public boolean happen(World world) {
            boolean stops =
                    world.etcd.open().filter(Journal::handingOverSite).isPresent()
                            && world.nodes[world.primary()].up;
            if (stops) {
                world.kill(world.primary());
            }
            return stops;
        }

        @Override
        public String toString() {
            return "the old primary is stopped";
        }
    }

    /** Returns a copy of the acknowledged commits with one more record. */
    static Map<Integer, Wal> with(Map<Integer, Wal> acknowledged, Wal record) {
        Map<Integer, Wal> all = new TreeMap<>(acknowledged);
        all.put(record.epoch, record);
        return all;
    }
}
