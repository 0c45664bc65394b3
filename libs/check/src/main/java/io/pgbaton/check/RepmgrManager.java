package io.pgbaton.check;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that repmgr manages, evaluated by the rules of repmgr's election (repmgrd-physical.c,
 * do_election). Only repmgr's configuration file shows whether repmgrd promotes or merely monitors,
 * so automatic failover is never reported as certain.
 *
 * @param registrations the rows of {@code repmgr.nodes}; empty if the role may not read them
 * @param daemons the state of repmgrd by server id; no entry if the state is unknown
 * @param witnessesUp the names of the witnesses that responded
 */
record RepmgrManager(
        List<Registration> registrations, Map<String, Daemon> daemons, Set<String> witnessesUp)
        implements FailoverManager {

    /** The name of repmgr's sessions, library and extension. */
    static final String NAME = "repmgr";

    /** The state of repmgrd on a server's host. */
    enum Daemon {
        RUNS,
        PAUSED,
        STOPPED
    }

    /**
     * A row of {@code repmgr.nodes}.
     *
     * @param type {@code primary}, {@code standby} or {@code witness}
     * @param upstream the name of its upstream node; empty if it has none
     * @param address its address; null if its conninfo names no host that the check can use
     */
    record Registration(
            String name,
            String type,
            String upstream,
            boolean active,
            int priority,
            String location,
            @Nullable NodeAddress address) {

        /**
         * Returns whether the node is a witness: a separate server that holds none of the cluster's
         * data.
         */
        boolean witness() {
            return type.equals("witness");
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<ClusterSpec.Node> members() {
        return registrations.stream()
                .filter(node -> !node.witness())
                .flatMap(node ->
                        Stream.ofNullable(node.address())
                                .map(at ->
                                        new ClusterSpec.Node(
                                                node.name(),
                                                at.host(),
                                                at.port(),
                                                "default",
                                                100,
                                                node.active() && node.priority() > 0)))
                .toList();
    }

    /**
     * Returns whether repmgrd is stopped on every node where its state is known, so that repmgr is
     * used only for its commands.
     */
    boolean daemonsStopped() {
        return !daemons.isEmpty() && daemons.values().stream().allMatch(Daemon.STOPPED::equals);
    }

    @Override
    public Optional<String> exclusionReason(Server standby) {
        Daemon daemon = daemons.get(standby.snapshot().id());
        if (daemon == Daemon.STOPPED || daemon == Daemon.PAUSED) {
            return Optional.of(
                    daemon == Daemon.PAUSED
                            ? "its repmgrd is paused"
                            : "repmgrd is not running there");
        }
        if (registrations.isEmpty()) {
            return Optional.empty();
        }
        return registration(standby)
                .map(this::ineligibility)
                .orElse(Optional.of("is not registered in repmgr.nodes"));
    }

    private Optional<String> ineligibility(Registration standby) {
        if (!standby.active()) {
            return Optional.of("is registered as inactive");
        }
        if (standby.priority() <= 0) {
            return Optional.of("has priority " + standby.priority());
        }
        return primary().flatMap(primary -> barredByTopology(standby, primary));
    }

    private Optional<String> barredByTopology(Registration standby, Registration primary) {
        if (!standby.upstream().isEmpty() && !standby.upstream().equals(primary.name())) {
            return Optional.of("is registered as a cascading standby of " + standby.upstream());
        }
        return sharesLocation(voters(primary), primary)
                ? Optional.empty()
                : Optional.of(
                        "no standby or witness is in the primary's location '%s'"
                                .formatted(primary.location()));
    }

    /**
     * Finds a standby's row by its name or its application_name, which repmgr sets to the node
     * name.
     */
    private Optional<Registration> registration(Server standby) {
        return Stream.of(standby.name(), standby.snapshot().upstreamApplicationName())
                .flatMap(name -> registrations.stream().filter(node -> node.name().equals(name)))
                .findFirst();
    }

    private Optional<Registration> primary() {
        return registrations.stream()
                .filter(node -> node.type().equals("primary") && node.active())
                .findFirst();
    }

    /** Returns the standbys and witnesses that take part in an election. */
    private List<Registration> voters(Registration primary) {
        return registrations.stream()
                .filter(node -> node.active() && node.upstream().equals(primary.name()))
                .toList();
    }

    private static boolean sharesLocation(List<Registration> voters, Registration primary) {
        return voters.stream().anyMatch(voter -> voter.location().equals(primary.location()));
    }

    /** Takes into account that a standby follows the new primary only if its repmgrd is running. */
    @Override
    public Optional<WriteBlocker> findWriteBlocker(Server successor, DiscoveredCluster discovered) {
        return WriteBlocker.ofOwnSettings(
                successor,
                discovered,
                other ->
                        daemons.get(successor.snapshot().id()) != Daemon.RUNS
                                || other.streamsFrom(successor)
                                || (other.streamsFromPrimaryOr(successor)
                                        && daemons.getOrDefault(other.snapshot().id(), Daemon.RUNS)
                                                == Daemon.RUNS));
    }

    @Override
    public Claim wouldFailOver(
            DiscoveredCluster discovered, List<Server> allowed, ClusterSpec spec, Notes notes) {
        discovered.standbys().forEach(standby -> noteDaemon(standby, notes));
        Optional<Registration> primary = primary();
        boolean isolated = primary.filter(one -> !sharesLocation(voters(one), one)).isPresent();
        if ((allowed.isEmpty() && discovered.loose().isEmpty()) || isolated) {
            return promotesNone(discovered, isolated, notes);
        }
        String doubt =
                primary.flatMap(one -> checkUnreachableVoters(one, discovered, notes)).orElse("");
        notes.unknown(
                ReadinessFinding.CLUSTER,
                "whether repmgrd promotes or only monitors: check that each repmgr.conf has failover=automatic, and a promote_command that works");
        return Claim.unknown(
                "repmgr manages the cluster; whether it would fail over automatically is unknown, since only its configuration files show that%s."
                        .formatted(doubt));
    }

    private Claim promotesNone(DiscoveredCluster discovered, boolean isolated, Notes notes) {
        if (isolated && !discovered.hasNoStandby()) {
            notes.add(
                    ReadinessFinding.weak(
                            ReadinessFinding.CLUSTER,
                            "repmgrd promotes a standby only if a standby or witness is in the primary's location '%s', and none is: register a witness there, or correct location in repmgr.conf and register the nodes again"
                                    .formatted(primary().orElseThrow().location())));
        } else if (!discovered.hasNoStandby()) {
            notes.add(
                    ReadinessFinding.weak(
                            ReadinessFinding.CLUSTER,
                            "repmgrd would promote none of the standbys (%s): remove the cause on one of them"
                                    .formatted(describeExcluded(discovered))));
        }
        if (!daemonsStopped()) {
            return Claim.no("repmgr is set up, but would promote no standby.");
        }
        notes.unknown(
                ReadinessFinding.CLUSTER,
                "whether another program, such as pgpool-II or Pacemaker, promotes in place of repmgrd: check the hosts");
        return Claim.unknown(
                "repmgr is set up, but would promote no standby, since repmgrd is not running; whether another program would is unknown.");
    }

    /**
     * Records a warning, and returns a caveat for the summary, if too many voters are unreachable.
     * An election needs more than half of the voters, including one in the primary's location.
     */
    private Optional<String> checkUnreachableVoters(
            Registration primary, DiscoveredCluster discovered, Notes notes) {
        List<Registration> voters = voters(primary);
        List<Registration> present = voters.stream().filter(one -> isUp(one, discovered)).toList();
        if (2 * present.size() > voters.size() && sharesLocation(present, primary)) {
            return Optional.empty();
        }
        String absent =
                Words.list(
                        voters.stream()
                                .filter(voter -> !present.contains(voter))
                                .map(Registration::name)
                                .toList(),
                        "and");
        notes.add(
                ReadinessFinding.weak(
                        ReadinessFinding.CLUSTER,
                        "%s could not be reached, and repmgrd promotes a standby only if it can reach %s: start the nodes that are down, or unregister those that are permanently gone"
                                .formatted(
                                        absent,
                                        sharesLocation(present, primary)
                                                ? "more than half of the active standbys and witnesses"
                                                : "a standby or witness in the primary's location")));
        return Optional.of(
                "; it would not if the standbys cannot reach %s either".formatted(absent));
    }

    private boolean isUp(Registration voter, DiscoveredCluster discovered) {
        return witnessesUp.contains(voter.name())
                || discovered.standbys().stream()
                        .anyMatch(one -> registration(one).equals(Optional.of(voter)))
                || discovered.loose().stream()
                        .anyMatch(one -> one.sender().name().equals(voter.name()));
    }

    private void noteDaemon(Server standby, Notes notes) {
        switch (daemons.get(standby.snapshot().id())) {
            case STOPPED ->
                    notes.add(
                            ReadinessFinding.weak(
                                    standby.name(),
                                    "repmgrd is not running there, so repmgr would neither promote it nor repoint it to a new primary: start repmgrd"));
            case PAUSED ->
                    notes.add(
                            ReadinessFinding.weak(
                                    standby.name(),
                                    "its repmgrd is paused: run repmgr service unpause"));
            case null ->
                    notes.unknown(
                            standby.name(),
                            "whether repmgrd is running there, is paused, or may promote it, because this role may not read schema repmgr: run the check as repmgr's role, or see repmgr service status");
            case RUNS -> {}
        }
    }
}
