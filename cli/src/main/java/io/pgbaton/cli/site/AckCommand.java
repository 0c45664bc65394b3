package io.pgbaton.cli.site;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.requests.SiteRequests;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code pgbaton site ack}. */
@Command(
        name = "ack",
        header = "Acknowledge the lost commits that this site's nodes saved, and clear the alert.",
        description = {"", "The saved data directories are not deleted."},
        footer = {"# Clear the alert after you have reviewed the lost commits", "pgbaton site ack"})
final class AckCommand extends ClusterCommand {

    @Mixin private final OptionalReason reason = new OptionalReason();

    @Mixin private final Author author = new Author();

    AckCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(Store store, String cluster) {
        SiteRequests requests = new SiteRequests(store, cluster, this::now);
        Sites sites = requests.sites();
        List<Rejoin> seen = requests.acknowledge(author.requester(reason.text()));
        if (top().json()) {
            top().printJson(seen);
        } else if (seen.isEmpty()) {
            top().out()
                    .println(
                            "no node of site "
                                    + sites.here()
                                    + " has a saved data directory to acknowledge");
        } else {
            seen.forEach(rejoin ->
                    top().out()
                            .println(
                                    "%s: %s is kept until you delete it"
                                            .formatted(rejoin.node(), rejoin.kept())));
        }
        return 0;
    }
}
