package io.pgbaton.cluster.spec;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Valid documents that together use every key, and every variant of a section. Removing an optional
 * key from one of them must leave it valid. A key that has a default in the schema is added
 * automatically.
 */
final class SchemaSamples {

    private static final String STREAMING =
            """
            engine: streaming
            nodes:
              - { name: pg1, host: db1, port: 5433, region: eu, priority: 50, promotable: true }
              - { name: pg2, host: db2 }
              - { name: pg3, host: db3 }
            credentials:
              control:
                user: c
                passwordFile: /c
                options: &tls { sslmode: verify-full, sslrootcert: /ca, sslcert: /crt, sslkey: /key }
              monitor: { user: m, passwordFile: /m, options: *tls }
              replication:
                user: r
                passFile: /r
                options: { channel_binding: require, gssdelegation: 0, gssencmode: disable,
                  gsslib: gssapi, krbsrvname: postgres, options: -c a=b, require_auth: scram-sha-256,
                  ssl_max_protocol_version: TLSv1.3, ssl_min_protocol_version: TLSv1.2, sslcert: /crt,
                  sslcertmode: allow, sslcompression: 0, sslcrl: /crl, sslcrldir: /crls, sslkey: /key,
                  sslmode: require, sslnegotiation: direct, sslrootcert: /ca, sslsni: 1 }
            durability: { synchronousStandbys: 1, shrinkAfter: 20s, whenShort: degrade }
            failover: { mode: manual, region: any, vantages: [x], refusedGap: 20ms, silence: 5s,
              restartGrace: 1s, blockAfter: 1h, onDiskFull: switchover,
              noLogins: 1m, maxLagBytes: 64kB }
            fence: { command: [power-off, "{host}"], timeout: 5s }
            restart: { command: [restart, "{node}"], timeout: 1m }
            rejoin: { reclone: automatic }
            reads: { maxLag: 5s, whenNone: primary }
            drain: { waitTimeout: 1m, pauseTimeout: 20s }
            pools:
              - { name: rw, type: pgbouncer, admin: "pool:6432", databases: [orders], route: primary,
                  fragment: /rw.ini, via: behind, credentials: { user: p, passwordFile: /p, options: *tls } }
              - { name: behind, type: pgpool, admin: "pool:9898", port: 5000, databases: [orders],
                  credentials: { user: p, passwordFile: /p } }
            allowedDifferences: [timezone]
            parameters: {}
            regions: {}
            backup: { engine: pgbackrest, repository: /repository, stanza: main, schedule: 0 1 * * *,
              incremental: 0 5 * * *, from: standby, drills: 0 4 * * 0, timeZone: Europe/Berlin, keep: 3 }
            """;

    private static final String TWO_SITES =
            """
            engine: streaming
            sites: { first: a, second: b, here: a, maxLag: 5m, afterOutage: serve }
            nodes:
              - { name: pg1, host: db1, site: a }
              - { name: pg2, host: db2, site: a }
              - { name: pg3, host: db3, site: b }
              - { name: pg4, host: db4, site: b }
            credentials:
              control: { user: c, passwordFile: /c }
              monitor: { user: m, passwordFile: /m }
              replication: { user: r, passFile: /r }
            pools:
              - { name: rw, type: pgbouncer, site: a, admin: "pool:6432", databases: [orders],
                  fragment: /rw.ini, credentials: { user: p, passwordFile: /p } }
            backup: { engine: wal-g, repository: /repository }
            """;

    private static final String PATRONI =
            """
            engine: patroni
            patroni: { scope: shop, namespace: /patroni, api: { user: a, passwordFile: /a },
              authority: /ca, certificate: /crt, key: /key,
              stop: { command: [stop, "{host}"], timeout: 30s }, start: { command: [start, "{host}"], timeout: 30s } }
            credentials: { monitor: { user: m, passwordFile: /m } }
            """;

    static final List<JsonNode> DOCUMENTS =
            withMissingDefaults(
                    document("Cluster", STREAMING),
                    document("Cluster", TWO_SITES),
                    document("Cluster", PATRONI),
                    document(
                            "Receiver",
                            "{ format: cloudevents, urlFile: /u, secretFile: /s, oldSecretFile: /o, clusters: [orders] }"),
                    document("Receiver", "{ format: slack, urlFile: /u }"),
                    document("Receiver", "{ format: pagerduty, urlFile: /u, secretFile: /s }"),
                    document("Receiver", "{ format: alertmanager, urlFile: /u }"));

    private SchemaSamples() {}

    /** A key in a sample document. Its methods return changed copies of the document. */
    record Key(JsonNode document, JsonPointer pointer) {

        /** Returns the path without the positions in lists, as in {@link ClusterSchema#keys}. */
        String path() {
            return pointer.toString().replaceAll("/[0-9]+", "");
        }

        /** Returns the path of the mapping that has this key. */
        String section() {
            return path().substring(0, path().lastIndexOf('/'));
        }

        String name() {
            return pointer.last().getMatchingProperty();
        }

        JsonNode value() {
            return document.at(pointer);
        }

        /** Returns another key of the same mapping, which may be absent. */
        Key sibling(String name) {
            return new Key(document, pointer.head().appendProperty(name));
        }

        /** Returns this key in a smaller document, which is faster to read. */
        Key withoutOtherSections() {
            JsonNode copy = document.deepCopy();
            for (String optional : List.of("failover", "fence", "restart", "pools", "backup")) {
                if (!path().startsWith("/spec/" + optional)) {
                    ((ObjectNode) copy.get("spec")).remove(optional);
                }
            }
            if (!path().contains("/options")) {
                copy.findParents("options").forEach(role -> ((ObjectNode) role).remove("options"));
            }
            return new Key(copy, pointer);
        }

        JsonNode with(JsonNode value) {
            JsonNode copy = document.deepCopy();
            ((ObjectNode) copy.at(pointer.head())).set(name(), value);
            return copy;
        }

        JsonNode removed() {
            JsonNode copy = document.deepCopy();
            ((ObjectNode) copy.at(pointer.head())).remove(name());
            return copy;
        }
    }

    /** Returns every key of every sample. */
    static List<Key> keys() {
        List<Key> keys = new ArrayList<>();
        DOCUMENTS.forEach(document -> collect(document, JsonPointer.empty(), keys));
        return keys;
    }

    /** Returns one key for each path. */
    static List<Key> distinctKeys() {
        Set<String> seen = new HashSet<>();
        return keys().stream().filter(key -> seen.add(key.path())).toList();
    }

    /** Returns one key of each mapping in each sample. */
    static List<Key> firstKeys() {
        return keys().stream()
                .filter(key ->
                        key.document()
                                .at(key.pointer().head())
                                .fieldNames()
                                .next()
                                .equals(key.name()))
                .toList();
    }

    /** Returns a document with the given {@code spec}. */
    static JsonNode document(String kind, String spec) {
        return ClusterSchema.parse(
                "apiVersion: pgbaton.io/v1\nkind: %s\nmetadata: { name: orders }\nspec:\n%s"
                        .formatted(kind, spec.indent(2)));
    }

    /**
     * Adds each key that no document has to the first one with its section, if it has a default.
     */
    private static List<JsonNode> withMissingDefaults(JsonNode... documents) {
        List<Key> present = new ArrayList<>();
        List.of(documents).forEach(document -> collect(document, JsonPointer.empty(), present));
        ClusterSchema.keys()
                .forEach((path, schemas) -> {
                    String section = path.substring(0, path.lastIndexOf('/'));
                    if (present.stream().noneMatch(key -> key.path().equals(path))) {
                        Key sibling =
                                present.stream()
                                        .filter(key -> key.section().equals(section))
                                        .findFirst()
                                        .orElseThrow(() ->
                                                new AssertionError("no sample has " + section));
                        ObjectNode mapping =
                                (ObjectNode) sibling.document().at(sibling.pointer().head());
                        schemas.stream()
                                .filter(schema -> schema.has("default"))
                                .forEach(schema ->
                                        mapping.set(
                                                path.substring(section.length() + 1),
                                                schema.get("default")));
                    }
                });
        return List.of(documents);
    }

    private static void collect(JsonNode document, JsonPointer at, List<Key> keys) {
        JsonNode node = document.at(at);
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            collect(document, at.appendIndex(i), keys);
        }
        for (var entry : node.properties()) {
            JsonPointer pointer = at.appendProperty(entry.getKey());
            keys.add(new Key(document, pointer));
            collect(document, pointer, keys);
        }
    }
}
