package io.pgbaton.coordinator.upgrade;

import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.UpgradedNode;
import io.pgbaton.cluster.domain.UpgradedNode.Step;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.Since;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.upgrade.SideSlots;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks whether the side that does not serve still reads what the other one writes. While it does
 * not, the serving primary keeps its log, until its disk is full.
 */
final class OtherSideWatch {

    /** What an order's answer begins with while a step fails. */
    static final String AGAIN = "tries again: ";

    private static final String ALERT = "upgrade-behind";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** What is over with the next attempt is not worth a call. */
    private static final Duration SHORT = Duration.ofSeconds(10);

    private static final Duration LONG = Duration.ofMinutes(1);

    /** A large transaction takes its time. */
    private static final Duration HANGS = Duration.ofMinutes(10);

    /** Whoever works tells it every few seconds. */
    private static final Duration SILENT = Duration.ofMinutes(2);

    private static final long MUCH = 64L << 20;

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final Since since;
    private final Alert alert;

    /** Why the newest attempt to make that side did not go on. */
    private volatile String stuck = "";

    /** Whether a change could not be applied when it was last looked at. */
    private volatile boolean complained;

    OtherSideWatch(DeciderContext decider, RecoveryContext context, Since since) {
        this.decider = decider;
        this.context = context;
        this.since = since;
        this.alert = Alert.ofCluster(context, ALERT);
    }

    /** Tells when the other side gets stuck while it is still made, and its slots wait for it. */
    void build(MajorUpgrade order, Collection<UpgradedNode> told) {
        String now = stuck(order, told);
        if (!now.isEmpty()) {
            stuck = now;
            // It is tried again and again, and looks well in between.
            since.postpone("stuck lately", SILENT);
        }
        boolean lately = !since.isDue("stuck lately");
        if (since.lasts("stuck", lately ? order.id() : null).compareTo(LONG) > 0) {
            open(stuck, order.publisher(), "more and more");
        } else {
            alert.clear();
        }
    }

    private String stuck(MajorUpgrade order, Collection<UpgradedNode> told) {
        if (order.copy() == null) {
            return "";
        }
        String answer = Objects.requireNonNullElse(order.answer(), "");
        return Stream.concat(
                        Stream.of(answer).filter(said -> said.startsWith(AGAIN)),
                        told.stream().map(this::stuck).filter(said -> !said.isEmpty()))
                .collect(Collectors.joining("; "));
    }

    private String stuck(UpgradedNode its) {
        boolean works = its.step() == Step.WORKING || its.step() == Step.COPIED;
        Duration silent = since.lasts("silent " + its.node(), works ? its.at() : null);
        return its.stuck()
                ? its.node() + " " + its.doing()
                : silent.compareTo(SILENT) > 0 ? its.node() + " has stopped working on it" : "";
    }

    /** Whether rows may be missing there: somebody can have had a change left out. */
    boolean complained() {
        return complained;
    }

    /** What becomes of an order whose other side follows. */
    MajorUpgrade look(MajorUpgrade order) throws NodeException {
        SideSlots slots = SideSlots.of(decider.dialer(), context.spec(), order, TIMEOUT);
        if (slots.lost() || slots.behind() == null) {
            over();
            return order.left(
                    order.publisher()
                            + " has no more what the other side would have to read next ("
                            + slots.lossCause()
                            + ")");
        }
        String trouble = trouble(order, slots);
        if (trouble.isEmpty()) {
            alert.clear();
        } else {
            open(trouble, order.publisher(), slots.held());
        }
        return order;
    }

    private void open(String trouble, String publisher, String held) {
        alert.open(
                "critical",
                "%s; %s keeps %s of its log for that, until its disk is full"
                        .formatted(trouble, publisher, held));
    }

    /**
     * Why its log is kept, once that lasts: a worker that fails is started again and again, and
     * looks like one that reads.
     */
    private String trouble(MajorUpgrade order, SideSlots slots) {
        String complaints = complaints(order, slots);
        complained = !complaints.isEmpty();
        if (since.lasts("complaints", complaints.isEmpty() ? null : order.id()).compareTo(SHORT)
                > 0) {
            return complaints;
        }
        if (since.lasts("unread", slots.unread().isEmpty() ? null : order.id()).compareTo(LONG)
                > 0) {
            return "%s does not read what %s writes; start %1$s, or see its log"
                    .formatted(order.first(), order.publisher());
        }
        boolean behind = Objects.requireNonNullElse(slots.behind(), 0L) > MUCH;
        return since.lasts("confirmed", behind ? slots.confirmed() : null).compareTo(HANGS) > 0
                ? "%s has taken nothing of what %s writes for %d minutes; see its log, and who holds locks there"
                        .formatted(order.first(), order.publisher(), HANGS.toMinutes())
                : "";
    }

    private String complaints(MajorUpgrade order, SideSlots slots) {
        try {
            return slots.complaints(
                    decider.dialer(), ClusterSpecReader.stored(order.file()), order, TIMEOUT);
        } catch (NodeException e) {
            // Nobody reads then, which is told.
            return "";
        }
    }

    /** Nobody is to read any more. */
    void over() {
        alert.clear();
    }
}
