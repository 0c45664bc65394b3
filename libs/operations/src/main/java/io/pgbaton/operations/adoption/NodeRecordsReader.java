package io.pgbaton.operations.adoption;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;

/** Reads {@link NodeRecords} from a node. Changes nothing and takes no lock. */
final class NodeRecordsReader {

    private static final String RECORDS =
            """
            select current_setting('synchronous_standby_names') as names,
                   marker.epoch, marker.node, marker.lsn::text as lsn
              from (select) self left join lateral
                   (select epoch, node, lsn from pgbaton.epoch order by epoch desc limit 1) marker
                   on true\
            """;

    private final NodeDialer dialer;
    private final Duration timeout;

    NodeRecordsReader(NodeDialer dialer, Duration timeout) {
        this.dialer = dialer;
        this.timeout = timeout;
    }

    /** Reads one node with the control role. */
    NodeRecords read(ClusterSpec spec, ClusterSpec.Node node) throws NodeException {
        NodeFacts facts = new NodeFactsReader(dialer, timeout).read(spec, node);
        ClusterSpec.Role control = spec.credentials().control();
        Login login = Login.readOnly(control, ControlSession.DATABASE);
        try (Session session = dialer.connect(node.address(), login, timeout)) {
            Rows rows = session.query(RECORDS, timeout);
            String names = rows.text(0, "names");
            return new NodeRecords(facts, newest(rows), new StandbyNames(names).standbys());
        }
    }

    private static Marker newest(Rows rows) {
        String epoch = rows.get(0, "epoch");
        return epoch == null
                ? Marker.NONE
                : new Marker(
                        new Epoch(Long.parseLong(epoch)), rows.text(0, "node"), rows.lsn(0, "lsn"));
    }
}
