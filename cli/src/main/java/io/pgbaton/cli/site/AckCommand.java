package io.pgbaton.cli.site;

import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.orders.SiteOrders;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code pgbaton site ack}. */
@Command(
        name = "ack",
        header = "Says that you have seen to what this site's nodes kept aside: the alert ends.",
        description = {"", "No file is deleted."})
final class AckCommand extends ClusterCommand {
    AckCommand(Pgbaton top) {
        super(top);
    }

    @Override
    protected int run(Store store, String cluster) {
        SiteOrders orders = new SiteOrders(store, cluster, this::now);
        Sites sites = orders.sites();
        List<Rejoin> seen = orders.acknowledge();
        if (top().json()) {
            top().printJson(seen);
        } else if (seen.isEmpty()) {
            top().out()
                    .println(
                            "no node of site "
                                    + sites.here()
                                    + " has anything kept aside on record");
        } else {
            seen.forEach(
                    rejoin ->
                            top().out()
                                    .println(
                                            "%s: %s stays until you delete it"
                                                    .formatted(rejoin.node(), rejoin.kept())));
        }
        return 0;
    }
}
