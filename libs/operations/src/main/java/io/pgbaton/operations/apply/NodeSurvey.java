package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.operations.adoption.AdoptionPlan;
import io.pgbaton.operations.adoption.AdoptionSurvey;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Previews an adoption by querying the nodes as the cluster file's control role. */
public final class NodeSurvey implements AdoptionPreview {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final NodeDialer dialer;

    public NodeSurvey(NodeDialer dialer) {
        this.dialer = dialer;
    }

    @Override
    public AdoptionPlan plan(ClusterSpec spec, @Nullable Epoch lost) {
        // Report an unusable password file once, instead of once for each node.
        PasswordFile.read(spec.credentials().control().passwordFile());
        return lost == null
                ? AdoptionSurvey.survey(spec, dialer, TIMEOUT)
                : AdoptionSurvey.surveyAboveEpoch(lost, spec, dialer, TIMEOUT);
    }
}
