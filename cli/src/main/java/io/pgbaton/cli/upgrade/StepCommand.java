package io.pgbaton.cli.upgrade;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.TypedConfirmation;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.requests.UpgradeRequests;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * A command that requests a step of a major upgrade in progress, and waits for that step to end.
 */
abstract class StepCommand extends ClusterCommand {

    @Mixin private final OptionalReason reason = new OptionalReason();

    @Mixin private final Author author = new Author();

    StepCommand(Pgbaton root) {
        super(root);
    }

    /** A switchover or switchback, which makes the inactive side the active one. */
    abstract static class SwitchSides extends StepCommand {

        private final boolean back;

        @Option(
                names = "--agree",
                paramLabel = "NAME",
                description =
                        "Accept this difference between the two versions, named as in pgbaton major-upgrade"
                                + " status. Can be repeated; pgbaton history lists the accepted differences.")
        private List<String> agreed = new ArrayList<>();

        SwitchSides(Pgbaton root, boolean back) {
            super(root);
            this.back = back;
        }

        @Override
        final MajorUpgrade submit(UpgradeRequests upgrades, Requester requester) {
            return upgrades.switchSides(requester, back, agreed);
        }

        @Override
        final boolean succeeded(MajorUpgrade ended) {
            return ended.moved() != back;
        }
    }

    /** {@code pgbaton major-upgrade switchover}. */
    @Command(
            name = "switchover",
            header = "Switch clients to the new version; they wait briefly.",
            footer = {
                "# Switch clients to the new version",
                "pgbaton major-upgrade switchover",
                "# Switch although a function differs between the versions",
                "pgbaton major-upgrade switchover --agree 'function public.gross(numeric) in orders'"
            })
    static final class Switchover extends SwitchSides {

        Switchover(Pgbaton root) {
            super(root, false);
        }
    }

    /** {@code pgbaton major-upgrade switchback}. */
    @Command(
            name = "switchback",
            header = "Switch clients back to the old version; they wait briefly.",
            footer = {
                "# Return to the old version after a switchover",
                "pgbaton major-upgrade switchback"
            })
    static final class Switchback extends SwitchSides {

        Switchback(Pgbaton root) {
            super(root, true);
        }
    }

    /** {@code pgbaton major-upgrade cancel}. */
    @Command(
            name = "cancel",
            header =
                    "Cancel the upgrade and remove the new version's servers, which must not be active.",
            footer = {
                "# Remove the new servers, and stay on the old version",
                "pgbaton major-upgrade cancel"
            })
    static final class Cancel extends StepCommand {

        Cancel(Pgbaton root) {
            super(root);
        }

        @Override
        MajorUpgrade submit(UpgradeRequests upgrades, Requester requester) {
            return upgrades.removeInactiveSide(requester, false);
        }

        @Override
        boolean succeeded(MajorUpgrade ended) {
            return ended.hasEnded();
        }
    }

    /** {@code pgbaton major-upgrade finish}. */
    @Command(
            name = "finish",
            header =
                    "Finish the upgrade and delete the old version's data. You cannot switch back afterwards.",
            footer = {
                "# Finish the upgrade after confirming at a prompt",
                "pgbaton major-upgrade finish",
                "# Finish the upgrade of the cluster orders from a script",
                "pgbaton major-upgrade finish --confirm orders"
            })
    static final class Finish extends StepCommand {

        @Mixin private final TypedConfirmation confirmation = new TypedConfirmation();

        Finish(Pgbaton root) {
            super(root);
        }

        /**
         * Asks for confirmation only if the upgrade can be finished. Otherwise the request that
         * follows reports why it cannot.
         */
        @Override
        void confirm(UpgradeRequests upgrades, String cluster) {
            Optional<MajorUpgrade> upgrade =
                    upgrades.newest().filter(found -> found.moved() && !found.hasEnded());
            if (upgrade.isEmpty()) {
                return;
            }
            if (!top().json()) {
                top().out()
                        .println(
                                "the PostgreSQL %d data will be deleted on: %s%nyou cannot switch back afterwards"
                                        .formatted(
                                                upgrade.get().inactiveVersion(),
                                                nodes(upgrade.get())));
                top().out().flush();
            }
            confirmation.require(top(), cluster);
        }

        private static String nodes(MajorUpgrade upgrade) {
            return ClusterSpecReader.readStored(upgrade.file()).nodes().stream()
                    .map(ClusterSpec.Node::name)
                    .collect(Collectors.joining(", "));
        }

        @Override
        MajorUpgrade submit(UpgradeRequests upgrades, Requester requester) {
            return upgrades.removeInactiveSide(requester, true);
        }

        @Override
        boolean succeeded(MajorUpgrade ended) {
            return ended.hasEnded();
        }
    }

    /** Asks the user to confirm a step that deletes data. By default, does nothing. */
    void confirm(UpgradeRequests upgrades, String cluster) {}

    abstract MajorUpgrade submit(UpgradeRequests upgrades, Requester requester);

    abstract boolean succeeded(MajorUpgrade ended);

    @Override
    protected final int run(Store store, String cluster) {
        UpgradeRequests upgrades = new UpgradeRequests(store, cluster, top().external().clock());
        confirm(upgrades, cluster);
        MajorUpgrade asked = submit(upgrades, author.requester(reason.text()));
        Set<State> ends =
                asked.state() == State.REMOVING
                        ? EnumSet.of(State.OVER)
                        : EnumSet.of(State.FOLLOWING, State.LOST, State.OVER);
        UpgradeOutput output = new UpgradeOutput(top(), cluster, upgrades);
        MajorUpgrade ended =
                upgrades.await(asked, ends, output::printProgress, top().external()::sleep);
        return output.printResult(ended, succeeded(ended));
    }
}
