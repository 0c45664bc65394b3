package io.pgbaton.lab.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Commands;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/** A snapshot of Patroni's keys in the lab's etcd, with the last write of each. */
record PatroniKeyspace(Map<String, Written> keys) {

    /**
     * The last write of a key.
     *
     * @param lease the lease that the key is attached to, or 0 for none; only the key's owner uses
     *     this lease
     */
    record Written(long revision, long lease) {}

    static PatroniKeyspace of(Lab lab) {
        String answer =
                Commands.run(
                        "etcdctl",
                        "--endpoints=" + lab.etcdEndpoints(),
                        "--write-out=json",
                        "get",
                        "--prefix",
                        "/service/");
        Map<String, Written> keys = new TreeMap<>();
        for (JsonNode entry : Json.read(answer, JsonNode.class).path("kvs")) {
            byte[] key = Base64.getDecoder().decode(entry.path("key").asText());
            keys.put(
                    new String(key, StandardCharsets.UTF_8),
                    new Written(entry.path("mod_revision").asLong(), entry.path("lease").asLong()));
        }
        return new PatroniKeyspace(keys);
    }

    /**
     * Returns the keys in a later snapshot that were written by a client other than their owner.
     * Ignores writes with an unchanged lease: a suspended Patroni may have had a write in flight,
     * which etcd still applied.
     */
    Map<String, Written> writtenByOthers(PatroniKeyspace later) {
        Map<String, Written> others = new TreeMap<>(later.keys);
        others.entrySet()
                .removeIf(entry -> {
                    Written before = keys.get(entry.getKey());
                    long lease = entry.getValue().lease();
                    return entry.getValue().equals(before)
                            || before != null && lease != 0 && lease == before.lease();
                });
        return others;
    }
}
