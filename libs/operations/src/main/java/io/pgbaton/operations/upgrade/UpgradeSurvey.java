package io.pgbaton.operations.upgrade;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.operations.upgrade.UpgradePrecheck.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The results of a major upgrade's pre-flight checks on the primary's databases.
 *
 * @param version the primary's version, such as 17.12
 * @param system the cluster's system identifier
 * @param findings the findings, blockers first
 */
public record UpgradeSurvey(String version, String system, List<UpgradeFinding> findings) {

    private static final String DATABASES =
            """
            select datname from pg_database
             where datallowconn and datconnlimit <> -2 and not datistemplate order by 1\
            """;

    public UpgradeSurvey {
        findings = List.copyOf(findings);
    }

    /** Returns the primary's major version. */
    public int major() {
        return Integer.parseInt(version.replaceFirst("\\D.*", ""));
    }

    /** Returns whether no finding in the databases blocks the upgrade. */
    public boolean hasNoBlockers() {
        return findings.stream().noneMatch(UpgradeFinding::refuses);
    }

    /**
     * Runs the checks in each of the primary's databases. Changes nothing.
     *
     * @param timeout the timeout for each query; a database can have very many tables
     * @throws NodeException if the primary does not respond
     */
    public static UpgradeSurvey of(
            NodeDialer dialer, ClusterSpec spec, ClusterSpec.Node primary, Duration timeout)
            throws NodeException {
        List<UpgradeFinding> findings = new ArrayList<>();
        List<String> databases;
        List<String> templates;
        String version;
        String system;
        try (Session session = open(dialer, spec, primary, ControlSession.DATABASE, timeout)) {
            version =
                    session.query("select current_setting('server_version')", timeout).singleText();
            system =
                    session.query(
                                    "select system_identifier::text from pg_control_system()",
                                    timeout)
                            .singleText();
            databases = session.query(DATABASES, timeout).firstColumn();
            templates = session.query(Templates.DATABASES, timeout).firstColumn();
            for (UpgradePrecheck precheck : UpgradePrecheck.values()) {
                if (precheck.hasQueryFor(Scope.CLUSTER)) {
                    List<String> names = session.query(precheck.query(), timeout).firstColumn();
                    if (!names.isEmpty()) {
                        findings.add(UpgradeFinding.of(precheck, null, names));
                    }
                }
            }
        }
        for (String database : databases) {
            try (Session session = open(dialer, spec, primary, database, timeout)) {
                findings.addAll(checkDatabase(session, database, timeout));
            } catch (NodeException e) {
                findings.add(
                        UpgradeFinding.of(
                                UpgradePrecheck.UNSEEN,
                                database,
                                List.of(String.valueOf(e.getMessage()))));
            }
        }
        for (String template : templates) {
            try (Session session = open(dialer, spec, primary, template, timeout)) {
                if (!session.query(Templates.GRANTED, timeout).isTrue()) {
                    findings.add(
                            UpgradeFinding.of(
                                    UpgradePrecheck.NO_FUNCTIONS,
                                    template,
                                    List.of(Templates.SCHEMA)));
                }
            } catch (NodeException e) {
                findings.add(
                        UpgradeFinding.of(
                                UpgradePrecheck.UNSEEN_TEMPLATE,
                                template,
                                List.of(String.valueOf(e.getMessage()))));
            }
        }
        findings.sort((one, other) -> Boolean.compare(other.refuses(), one.refuses()));
        return new UpgradeSurvey(version.replaceFirst(" .*", ""), system, findings);
    }

    /** Returns the psql script that a superuser must run in the primary's current databases. */
    public static String grantScript(
            NodeDialer dialer, ClusterSpec spec, ClusterSpec.Node primary, Duration timeout)
            throws NodeException {
        try (Session session = open(dialer, spec, primary, ControlSession.DATABASE, timeout)) {
            return UpgradeGrants.script(
                    spec.credentials().control().user(),
                    session.query(DATABASES, timeout).firstColumn(),
                    session.query(Templates.DATABASES, timeout).firstColumn());
        }
    }

    private static List<UpgradeFinding> checkDatabase(
            Session session, String database, Duration timeout) throws NodeException {
        List<UpgradeFinding> findings = new ArrayList<>();
        for (UpgradePrecheck precheck : UpgradePrecheck.values()) {
            if (precheck.hasQueryFor(Scope.DATABASE)) {
                List<String> names = session.query(precheck.query(), timeout).firstColumn();
                if (!names.isEmpty()) {
                    findings.add(UpgradeFinding.of(precheck, database, names));
                }
            }
        }
        return findings;
    }

    private static Session open(
            NodeDialer dialer,
            ClusterSpec spec,
            ClusterSpec.Node primary,
            String database,
            Duration timeout)
            throws NodeException {
        Login login = Login.readOnly(spec.credentials().control(), database);
        return dialer.connect(primary.address(), login, timeout);
    }
}
