package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.operations.readiness.CatalogQueries.Row;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the primary would accept the application's logins from the pools. pgbaton does not
 * have the application's passwords, so it evaluates the catalogs and {@code pg_hba.conf}.
 */
public final class PoolClientAccess {

    /**
     * Finds why the catalogs refuse each login; the column {@code refusal} is null if they allow
     * it. A dropped role or database has no row.
     */
    private static final String REFUSALS =
            """
            select rolname, datname, rolvaliduntil < now() as expired,
                   case when not rolcanlogin then format('the role is NOLOGIN: alter role %%I login', rolname)
                        when not datallowconn then format('the database accepts no connections: alter database %%I allow_connections true', datname)
                        when rolsuper then null
                        when not has_database_privilege(r.oid, d.oid, 'connect')
                          then format('the role lacks CONNECT: grant connect on database %%I to %%I', datname, rolname)
                        when rolconnlimit = 0 then format('the role has a connection limit of 0: alter role %%I connection limit -1', rolname)
                        when datconnlimit = 0 then format('the database has a connection limit of 0: alter database %%I connection limit -1', datname)
                   end as refusal
              from pg_roles r, pg_database d where rolname in %s and datname in %s\
            """;

    private static final Set<String> PASSWORD_METHODS = Set.of("scram-sha-256", "md5", "password");

    private final NodeProfile.Authentication primary;
    private final String monitor;
    private final AllowedDifferences allowed;

    public PoolClientAccess(ClusterSpec spec, NodeProfile primary) {
        this.primary = primary.authentication();
        this.monitor = spec.credentials().monitor().user();
        this.allowed = AllowedDifferences.of(spec);
    }

    /**
     * Returns a finding for each pool client whose new logins the primary would refuse.
     *
     * @param session a session on the primary
     * @param clients the clients to check; at least one
     */
    public List<ReadinessFinding> read(
            Session session, Duration timeout, String node, List<PoolClient> clients)
            throws NodeException {
        String sql =
                REFUSALS.formatted(
                        Sql.literals(clients.stream().map(PoolClient::role).distinct().toList()),
                        Sql.literals(
                                clients.stream().map(PoolClient::database).distinct().toList()));
        Map<List<String>, Row> rows = new HashMap<>();
        Row.of(session.query(sql, timeout))
                .forEach(row -> rows.put(List.of(row.text("rolname"), row.text("datname")), row));
        List<ReadinessFinding> found = new ArrayList<>();
        for (PoolClient client : clients) {
            Row row = rows.get(List.of(client.role(), client.database()));
            if (row != null) {
                defect(node, client, row.nullable("refusal"), row.is("expired"))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    /**
     * Returns a finding if the primary would refuse the client's login.
     *
     * @param byCatalog why the catalogs refuse the login; null if they allow it
     * @param expired whether the role's password has expired
     */
    Optional<ReadinessFinding> defect(
            String node, PoolClient client, @Nullable String byCatalog, boolean expired) {
        String name = "login:" + client.role();
        String cause = byCatalog;
        if (cause == null && hbaRefuses(client)) {
            cause = "pg_hba.conf has no line that accepts it; correct the file, and reload";
        } else if (cause == null && expired && usesPassword(client)) {
            cause = "the role's password has expired; extend its VALID UNTIL";
        }
        return cause == null || allowed.allows(name)
                ? Optional.empty()
                : Optional.of(
                        ReadinessFinding.urgent(
                                node,
                                "refuses new logins of role %s to database %s through pool %s, because %s%s"
                                        .formatted(
                                                client.role(),
                                                client.database(),
                                                client.pool(),
                                                cause,
                                                allowed.hint(name))));
    }

    private boolean hbaRefuses(PoolClient client) {
        HbaRules hba = primary.hba();
        if (hba == null) {
            return false;
        }
        InetAddress from = client.address();
        Boolean tls = client.tls();
        String mode = tls == null ? "prefer" : tls ? "require" : "disable";
        // Behind NAT the primary sees a different address. Trust the pool's address only if the
        // primary is known to accept it.
        boolean seen =
                from != null
                        && (primary.clients().stream()
                                        .anyMatch(session -> session.address().equals(from))
                                || (hba.databaseAccess(client.database(), monitor, from, mode)
                                                == HbaRules.Access.YES
                                        && !acceptsASession(hba, client)));
        return from != null && seen
                ? hba.databaseAccess(client.database(), client.role(), from, mode)
                        == HbaRules.Access.NO
                : hba.refusesEverywhere(client.database(), client.role());
    }

    /**
     * Returns whether the role has a session in the database that pg_hba.conf would accept again.
     */
    private boolean acceptsASession(HbaRules hba, PoolClient client) {
        return primary.clients().stream()
                .filter(session ->
                        session.role().equals(client.role())
                                && session.database().equals(client.database()))
                .anyMatch(session ->
                        hba.databaseAccess(
                                        session.database(),
                                        session.role(),
                                        session.address(),
                                        "prefer")
                                != HbaRules.Access.NO);
    }

    private boolean usesPassword(PoolClient client) {
        HbaRules hba = primary.hba();
        return hba == null
                || hba.rules().stream()
                        .filter(rule ->
                                rule.address() != null
                                        && rule.covers(client.role())
                                        && rule.covers(client.database(), client.role()))
                        .anyMatch(rule -> PASSWORD_METHODS.contains(rule.method()));
    }
}
