package io.pgbaton.gateway.page;

import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.spec.ReceiverSpecReader;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.operations.receivers.Delivery;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Lists the alert receivers and their delivery status for the web page. */
public final class Receivers {

    private Receivers() {}

    /** Returns all declared receivers, sorted by name. */
    public static List<Page.ReceiverLine> of(EtcdMirror mirror) {
        return mirror.entriesWithPrefix(ReceiverKeys.declaredPrefix()).stream()
                .map(entry -> line(entry, mirror.view()))
                .toList();
    }

    private static Page.ReceiverLine line(Store.RawEntry entry, Store view) {
        String name = entry.path().substring(ReceiverKeys.declaredPrefix().length());
        @Nullable Delivery delivery =
                view.get(ReceiverKeys.delivery(name)).map(found -> found.value()).orElse(null);
        try {
            String yaml = view.read(entry, StoredSpec.class).value().yaml();
            String format = ReceiverSpecReader.readStored(yaml).format().name();
            return new Page.ReceiverLine(
                    name,
                    format.toLowerCase(Locale.ROOT),
                    delivery == null ? null : delivery.since(),
                    delivery == null ? null : delivery.trouble());
        } catch (InvalidSpec e) {
            return new Page.ReceiverLine(name, "-", null, e.getMessage());
        }
    }
}
