package io.pgbaton.cluster.spec;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes a cluster specification as a cluster file, with every key set explicitly. */
final class SpecYaml {

    private SpecYaml() {}

    static String of(ClusterSpec spec) {
        StringBuilder yaml = new StringBuilder();
        yaml.append("apiVersion: pgbaton.io/v1\nkind: Cluster\n");
        yaml.append("metadata: { name: \"" + spec.name() + "\" }\nspec:\n");
        yaml.append("  engine: " + lower(spec.engine()) + "\n  nodes:\n");
        for (ClusterSpec.Node n : spec.nodes()) {
            yaml.append(
                    "    - { name: \"%s\", host: \"%s\", port: %d, region: \"%s\", priority: %d, promotable: %s }\n"
                            .formatted(
                                    n.name(),
                                    n.host(),
                                    n.port(),
                                    n.region(),
                                    n.priority(),
                                    n.promotable()));
        }
        ClusterSpec.Credentials c = spec.credentials();
        yaml.append("  credentials:\n");
        yaml.append("    control: " + role(c.control()) + "\n");
        yaml.append("    monitor: " + role(c.monitor()) + "\n");
        yaml.append(
                "    replication: { user: \"%s\", passFile: \"%s\" }\n"
                        .formatted(c.replication().user(), c.replication().passFile()));
        ClusterSpec.Durability d = spec.durability();
        yaml.append(
                "  durability: { synchronousStandbys: %d, shrinkAfter: %s, whenShort: %s }\n"
                        .formatted(
                                d.synchronousStandbys(),
                                Quantity.format(d.shrinkAfter()),
                                lower(d.whenShort())));
        ClusterSpec.Failover f = spec.failover();
        yaml.append(
                ("  failover: { mode: %s, vantages: %s, refusedGap: %s, silence: %s, restartGrace: %s,"
                                + " blockAfter: %s, maxLagBytes: %d, region: %s, onDiskFull: %s,"
                                + " onReadOnly: %s, noLogins: %s }\n")
                        .formatted(
                                lower(f.mode()),
                                list(f.vantages()),
                                Quantity.format(f.refusedGap()),
                                Quantity.format(f.silence()),
                                Quantity.format(f.restartGrace()),
                                Quantity.format(f.blockAfter()),
                                f.maxLagBytes(),
                                lower(f.region()),
                                lower(f.onDiskFull()),
                                lower(f.onReadOnly()),
                                f.noLogins().isZero() ? "alert" : Quantity.format(f.noLogins())));
        ClusterSpec.Command fence = spec.fence();
        if (fence != null) {
            yaml.append("  fence: " + command(fence) + "\n");
        }
        ClusterSpec.Command restart = spec.restart();
        if (restart != null) {
            yaml.append("  restart: " + command(restart) + "\n");
        }
        yaml.append("  rejoin: { reclone: " + lower(spec.rejoin().reclone()) + " }\n");
        if (!spec.pools().isEmpty()) {
            yaml.append("  pools:\n");
        }
        for (ClusterSpec.Pool p : spec.pools()) {
            ClusterSpec.Role role = java.util.Objects.requireNonNull(p.credentials());
            yaml.append(
                    "    - { name: \"%s\", type: %s, admin: \"%s\", databases: %s, route: %s, credentials: %s"
                            .formatted(
                                    p.name(),
                                    lower(p.type()),
                                    p.admin(),
                                    list(p.databases()),
                                    lower(p.route()),
                                    role(role)));
            yaml.append(
                    p.type() == ClusterSpec.PoolType.PGPOOL
                            ? ", port: " + p.port()
                            : ", fragment: \"" + p.fragment() + "\"");
            yaml.append(p.via() == null ? " }\n" : ", via: \"" + p.via() + "\" }\n");
        }
        Backup backup = spec.backup();
        if (backup != null) {
            yaml.append("  backup: " + backup(backup) + "\n");
        }
        Reads reads = spec.reads();
        yaml.append(
                "  reads: { maxLag: %s, whenNone: %s }\n"
                        .formatted(Quantity.format(reads.maxLag()), lower(reads.whenNone())));
        yaml.append("  parameters: ")
                .append(spec.parameters().toString().replace("=", ": "))
                .append('\n');
        yaml.append("  allowedDifferences: ").append(spec.allowedDifferences()).append('\n');
        return yaml.toString();
    }

    private static String backup(Backup backup) {
        Schedule drills = backup.drills();
        Schedule incremental = backup.incremental();
        return "{ engine: %s, repository: \"%s\", %sschedule: \"%s\", %stimeZone: %s, %skeep: %d }"
                .formatted(
                        lower(backup.engine()),
                        backup.repository(),
                        backup.engine() == Backup.Engine.PGBACKREST
                                ? "stanza: %s, from: %s, "
                                        .formatted(backup.stanza(), lower(backup.from()))
                                : "",
                        backup.schedule().cron(),
                        incremental == null ? "" : "incremental: \"" + incremental.cron() + "\", ",
                        backup.schedule().zone(),
                        drills == null ? "" : "drills: \"" + drills.cron() + "\", ",
                        backup.keep());
    }

    private static String role(ClusterSpec.Role role) {
        return "{ user: \"%s\", passwordFile: \"%s\" }".formatted(role.user(), role.passwordFile());
    }

    private static String command(ClusterSpec.Command command) {
        return "{ command: %s, timeout: %s }"
                .formatted(list(command.command()), Quantity.format(command.timeout()));
    }

    private static String list(List<String> values) {
        return values.stream().map(v -> '"' + v + '"').collect(Collectors.joining(", ", "[", "]"));
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
