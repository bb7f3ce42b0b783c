package io.aplomb.balancer.routing.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.http.HttpHead;
import io.aplomb.http.caching.SelectingFields;
import io.aplomb.http.caching.StoredHead;
import io.aplomb.http.caching.Validators;
import io.aplomb.http.caching.Variant;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ObjectStoreTest {

    private static final long LIFE_NS = 100;

    private final ObjectStore store = new ObjectStore(4096, 2048, 2);

    @Test
    void find_atExpiry_misses() {
        put("a", 1);
        assertThat(store.find("a", SelectingFields.NONE, LIFE_NS - 1)).isNotNull();
        assertThat(store.find("a", SelectingFields.NONE, LIFE_NS)).isNull();
    }

    @Test
    void store_whenFull_evictsTheOldestUnused() {
        List.of("a", "b", "c", "d").forEach(key -> put(key, 1));
        Objects.requireNonNull(find("a")).release();
        put("e", 1);
        assertThat(store.entries())
                .extracting(entry -> entry.metadata().key())
                .containsExactlyInAnyOrder("a", "c", "d", "e");
    }

    @Test
    void entry_beingRead_keepsItsBlocksUntilReleased() {
        put("a", 1500);
        put("b", 1500);
        var first = Objects.requireNonNull(find("a"));
        assertThat(find("b")).isNotNull();
        store.invalidate("a");
        assertThat(begin("c", 0)).isNull();
        first.release();
        assertThat(begin("c", 0)).isNotNull();
    }

    @Test
    void entry_invalidatedWhileFilled_isNeverFound() {
        var entry = Objects.requireNonNull(begin("a", 0));
        assertThat(find("a")).isNull();
        assertThat(begin("a", 0)).isNull();
        store.invalidate("a");
        entry.finish("");
        entry.release();
        assertThat(find("a")).isNull();
        assertThat(store.freeBlocks()).isEqualTo(4);
    }

    @Test
    void variants_beyondTheBound_areNotStored() {
        assertThat(begin("a", 1)).isNotNull();
        assertThat(begin("a", 2)).isNotNull();
        assertThat(begin("a", 4)).isNull();
    }

    @Test
    void blocks_afterConcurrentUse_areAllAccountedFor() throws Exception {
        try (var threads = Executors.newFixedThreadPool(4)) {
            for (var run :
                    IntStream.range(0, 4)
                            .mapToObj(seed -> threads.submit(() -> churn(new Random(seed))))
                            .toList()) {
                run.get();
            }
        }
        store.entries().forEach(entry -> store.invalidate(entry.metadata().key()));
        assertThat(store.freeBlocks()).isEqualTo(4);
    }

    private void churn(Random random) {
        for (int i = 0; i < 3000; i++) {
            String key = "k" + random.nextInt(6);
            switch (random.nextInt(4)) {
                case 0 -> store.invalidate(key);
                case 1 -> put(key, random.nextInt(3000));
                default -> Optional.ofNullable(find(key)).ifPresent(ObjectStore.Entry::release);
            }
            assertThat(store.freeBlocks()).isBetween(0L, 4L);
        }
    }

    private ObjectStore.@Nullable Entry find(String key) {
        return store.find(key, SelectingFields.NONE, 0);
    }

    private ObjectStore.@Nullable Entry begin(String key, int codings) {
        HttpHead head = new HttpHead();
        head.startResponse(1, 200, "OK");
        return store.create(
                new Metadata(
                        key,
                        new Variant(codings, Map.of()),
                        new StoredHead(head),
                        new Validators("", 0),
                        0,
                        0,
                        LIFE_NS),
                SelectingFields.NONE,
                0,
                0);
    }

    private void put(String key, int bytes) {
        var entry = begin(key, 0);
        if (entry != null) {
            if (entry.append(Unpooled.wrappedBuffer(new byte[bytes]))) {
                entry.finish("");
            }
            entry.release();
        }
    }
}
