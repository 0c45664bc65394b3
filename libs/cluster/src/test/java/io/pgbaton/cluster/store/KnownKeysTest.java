package io.pgbaton.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Store.KeyChange;
import io.pgbaton.cluster.store.Store.RawEntry;
import io.pgbaton.cluster.store.Store.Snapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;

class KnownKeysTest {

    /** The next listing repairs the state, whichever events were delayed, compacted or lost. */
    @Property(tries = 5000)
    void shouldConvergeOnTheContentOfEtcd(@ForAll long seed) {
        // Given
        Run run = new Run(new Random(seed));

        // When
        for (int i = 0; i < 60; i++) {
            run.step(true);
        }
        run.settle();

        // Then
        assertThat(run.keys.below("")).containsExactlyElementsOf(run.store.entries.values());
        assertThat(run.heard).isEqualTo(run.store.values());
    }

    @Property(tries = 5000)
    void shouldDetectNoDataLossIfNothingWasLost(@ForAll long seed) {
        // Given
        Run run = new Run(new Random(seed));

        // When
        for (int i = 0; i < 60; i++) {
            run.step(false);
        }
        run.settle();

        // Then
        assertThat(run.losses).isZero();
    }

    /**
     * An etcd that was restored from an old copy and has accepted writes since would look newer by
     * its revision alone.
     */
    @Example
    void shouldDetectAnEtcdRestoredFromAnOldCopyAndWrittenToSince() {
        // Given
        KnownKeys keys = new KnownKeys();
        keys.apply(list(7, entry("a", 3), entry("b", 7)));

        // When
        Snapshot changed = list(9, entry("a", 3), entry("b", 4));
        Snapshot created = list(9, entry("a", 3), entry("b", 7), entry("c", 5));
        Snapshot another = list(9, new RawEntry("a", "other", 3, 3), entry("b", 7));

        // Then
        assertThat(List.of(changed, created, another))
                .allMatch(list -> keys.showsDataLoss(list, keys.highestRevision()));
        assertThat(
                        keys.showsDataLoss(
                                list(9, entry("a", 3), entry("c", 8)), keys.highestRevision()))
                .isFalse();
    }

    /** Simulates the result of etcdutl snapshot restore --bump-revision. */
    @Example
    void shouldFindAnOldCopyWhoseRevisionsWereRaised() {
        // Given
        KnownKeys keys = new KnownKeys();
        keys.apply(list(5, entry("a", 3), entry("b", 4)));
        keys.apply(new KeyChange("a", "lost", 3, 7));
        keys.apply(new KeyChange("b", null, 0, 8));
        Snapshot back = list(1_000_005, entry("a", 3), entry("b", 4));

        // When
        boolean lost = keys.showsDataLoss(back, keys.highestRevision());
        keys.resetTo(back);

        // Then
        assertThat(lost).isTrue();
        assertThat(keys.below("")).isEqualTo(back.entries());
    }

    private static Snapshot list(long revision, RawEntry... entries) {
        return new Snapshot(revision, List.of(entries));
    }

    private static RawEntry entry(String path, long revision) {
        return new RawEntry(path, "{}", revision, revision);
    }

    /** A simulated etcd that keeps its history and can be reverted to an earlier state. */
    private static final class Etcd {

        private final TreeMap<String, RawEntry> entries = new TreeMap<>();
        private final List<KeyChange> history = new ArrayList<>();
        private long revision = 1;

        void write(String path, @Nullable String json) {
            revision++;
            RawEntry old = entries.get(path);
            long created = old == null ? revision : old.createRevision();
            if (json == null) {
                entries.remove(path);
            } else {
                entries.put(path, new RawEntry(path, json, created, revision));
            }
            history.add(new KeyChange(path, json, json == null ? 0 : created, revision));
        }

        Etcd copy() {
            Etcd copy = new Etcd();
            copy.entries.putAll(entries);
            copy.history.addAll(history);
            copy.revision = revision;
            return copy;
        }

        Map<String, String> values() {
            Map<String, String> values = new HashMap<>();
            entries.forEach((path, entry) -> values.put(path, entry.json()));
            return values;
        }
    }

    /** One random simulation, in which listings take time and watch events arrive late or never. */
    private static final class Run {

        private final Random random;
        private final KnownKeys keys = new KnownKeys();
        private final Map<String, String> heard = new HashMap<>();
        private final Queue<KeyChange> onTheWay = new ArrayDeque<>();
        private Etcd store = new Etcd();
        private Etcd saved = new Etcd();
        private @Nullable Snapshot answer;
        private long asked = -1;
        private long watched = 1;
        private int written;
        private int losses;

        Run(Random random) {
            this.random = random;
        }

        void step(boolean losing) {
            switch (random.nextInt(losing ? 12 : 10)) {
                case 0, 1, 2 -> store.write(path(), "v" + written++);
                case 3 -> store.write(path(), null);
                case 4 -> send();
                case 5, 6 -> deliver();
                case 7 -> ask();
                case 8 -> arrive();
                // The history is compacted, so the watch skips events.
                case 9 -> watched = store.revision + 1;
                case 10 -> saved = store.copy();
                default -> {
                    store = random.nextInt(4) == 0 ? new Etcd() : saved.copy();
                    store.revision += random.nextInt(3) == 0 ? 1000 : 0;
                }
            }
        }

        /** Delivers all pending events, and then applies one more listing. */
        void settle() {
            while (!onTheWay.isEmpty()) {
                deliver();
            }
            asked = -1;
            answer = null;
            ask();
            ask();
            arrive();
        }

        private String path() {
            return "k" + random.nextInt(4);
        }

        private void send() {
            store.history.stream()
                    .filter(change -> change.modRevision() >= watched)
                    .forEach(onTheWay::add);
            watched = Math.max(watched, store.revision + 1);
        }

        private void deliver() {
            KeyChange change = onTheWay.poll();
            if (change != null && keys.apply(change)) {
                hear(change);
            }
        }

        /**
         * Advances a listing: the first call sends the request, and a later call produces the
         * response.
         */
        private void ask() {
            if (asked < 0) {
                asked = keys.highestRevision();
            } else if (answer == null) {
                answer = new Snapshot(store.revision, List.copyOf(store.entries.values()));
            }
        }

        private void arrive() {
            Snapshot list = answer;
            if (list == null) {
                return;
            }
            if (keys.showsDataLoss(list, asked)) {
                losses++;
                onTheWay.clear();
                watched = list.revision() + 1;
                keys.resetTo(list).forEach(this::hear);
            } else {
                keys.apply(list).forEach(this::hear);
            }
            asked = -1;
            answer = null;
        }

        private void hear(KeyChange change) {
            if (change.json() == null) {
                heard.remove(change.path());
            } else {
                heard.put(change.path(), change.json());
            }
        }
    }
}
