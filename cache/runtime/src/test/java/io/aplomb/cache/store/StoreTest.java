package io.aplomb.cache.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.cache.SoftPurge;
import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.base.Clock;
import io.aplomb.cache.ban.Ban;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.RequestLimits;
import io.aplomb.cache.rules.StoredHead;
import io.aplomb.cache.rules.Variant;
import io.aplomb.http.HttpHead;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class StoreTest {
    private static final int MEGABYTE = 1 << 20;
    private static final Executor LOOP = Runnable::run;

    private long nowMs = 1_000_000;
    private final Clock clock =
            new Clock() {
                @Override
                public long monotonicNs() {
                    return nowMs * 1_000_000;
                }

                @Override
                public long wallMs() {
                    return nowMs;
                }
            };
    private Store store = new Store(new Store.Limits(4 * MEGABYTE, MEGABYTE, 10), clock);

    @AfterEach
    void closing_freesEverything() {
        store.close();
        assertThat(store.usedBytes()).isZero();
        assertThat(store.memory.usedBytes()).isZero();
        assertThat(store.objectCount()).isZero();
    }

    /** A response in the reference model, which applies every invalidation at once. */
    private record Version(String key, int variant, String tag, String text, long freshUntilMs) {}

    /**
     * A store that is large enough holds exactly what the model does; a small one holds a subset.
     */
    @ParameterizedTest
    @MethodSource("seedsAndSizes")
    void randomOperations_agreeWithTheReferenceModel(int seed, long megabytes) {
        Seeds.run(seed, _ -> operateRandomly(seed, megabytes));
    }

    static Stream<Arguments> seedsAndSizes() {
        return Stream.concat(
                Seeds.startingAt(1, 2).stream().mapToObj(seed -> Arguments.of(seed, 512)),
                Seeds.startingAt(3, 2).stream().mapToObj(seed -> Arguments.of(seed, 1)));
    }

    private void operateRandomly(int seed, long megabytes) {
        store = new Store(new Store.Limits(megabytes * MEGABYTE, MEGABYTE, 10), clock);
        Random random = new Random(seed);
        Map<String, Version> stored = new HashMap<>();
        Map<Fill, Version> fetching = new LinkedHashMap<>();
        Set<Version> invalid = new HashSet<>();
        int hits = 0;
        for (int step = 0; step < 4000; step++) {
            String key = "/" + random.nextInt(12);
            int variant = random.nextInt(3);
            String tag = "t" + random.nextInt(8);
            int choice = random.nextInt(100);
            if (choice < 25
                    && fetching.values().stream()
                            .noneMatch(
                                    each -> each.key().equals(key) && each.variant() == variant)) {
                String text =
                        (step + ";")
                                .repeat(
                                        random.nextInt(10) == 0
                                                ? random.nextInt(60_000)
                                                : random.nextInt(2000));
                fetching.put(
                        store.register(key, true),
                        new Version(key, variant, tag, text, nowMs + 60_000));
            } else if (choice < 50 && !fetching.isEmpty()) {
                Fill fill = List.copyOf(fetching.keySet()).get(random.nextInt(fetching.size()));
                Version version = Objects.requireNonNull(fetching.remove(fill));
                complete(fill, version, random.nextBoolean());
                stored.put(version.key() + "#" + version.variant(), version);
            } else if (choice < 58) {
                applyToModel(invalidate(choice, key, tag), stored, fetching.values(), invalid);
            } else if (choice < 62) {
                nowMs += random.nextInt(10_000);
                store.sweepBans();
            } else {
                Version expected = stored.get(key + "#" + variant);
                String text =
                        expected == null
                                        || invalid.contains(expected)
                                        || nowMs >= expected.freshUntilMs()
                                ? null
                                : expected.text();
                String found = find(key, variant);
                hits += found == null ? 0 : 1;
                assertThat(Objects.equals(found, text) || (found == null && megabytes == 1))
                        .as("step %d", step)
                        .isTrue();
            }
            assertThat(store.usedBytes()).isLessThanOrEqualTo(megabytes * MEGABYTE);
        }
        assertThat(hits).isGreaterThan(200);
        assertThat(store.total(Statistic.EVICTED) > 0).isEqualTo(megabytes == 1);
    }

    private Predicate<Version> invalidate(int choice, String key, String tag) {
        switch (choice % 6) {
            case 0 -> store.purge(key);
            case 1 -> store.softPurge(key, SoftPurge.EXPIRE);
            case 2 -> store.ban(Ban.parse("req.url == " + key));
            case 3 -> store.ban(Ban.parse("obj.http.tag == " + tag));
            default -> store.purgeTags(List.of(tag), choice % 2 == 0);
        }
        return version -> choice % 6 < 3 ? version.key().equals(key) : version.tag().equals(tag);
    }

    private void applyToModel(
            Predicate<Version> affected,
            Map<String, Version> stored,
            Collection<Version> fetching,
            Set<Version> invalid) {
        stored.values().stream().filter(affected).forEach(invalid::add);
        for (Version version : fetching.stream().filter(affected).toList()) {
            invalid.add(version);
            // An invalid fetch may or may not replace its predecessor, so remove that from both.
            stored.remove(version.key() + "#" + version.variant());
            HttpHead request = request(version.key(), version.variant());
            store.index.removeIf(
                    version.key(), object -> object.description().variant().matches(request));
        }
    }

    @Test
    void tinyObjectsAndMarks_countAgainstTheSize() {
        for (int i = 0; i < 20_000; i++) {
            put("/" + i, 0, "x");
            StoredHead head = StoredHead.of(response("t"));
            store.register("/mark" + i, true)
                    .mark(
                            new CachedObject.Description(
                                    CachedObject.Kind.HIT_FOR_MISS,
                                    head,
                                    head,
                                    Variant.ANY,
                                    Set.of(),
                                    false,
                                    "private"),
                            new Lifetime(nowMs, 1000, 0, 0, 0),
                            request("/", 0));
        }

        assertThat(store.usedBytes()).isBetween(3L * MEGABYTE, 4L * MEGABYTE);
        assertThat(store.objectCount()).isLessThan(4 * MEGABYTE / 800);
        assertThat(store.index.tagged("t").size()).isLessThanOrEqualTo((int) store.objectCount());
    }

    @Test
    void scanOfRareUrls_doesNotEvictThePopularOnes() {
        String text = "x".repeat(10_000);
        for (int i = 0; i < 6000; i++) {
            put("/rare" + i, 0, text);
            // More than the cache holds passes between two requests for a popular URL.
            String popular = "/popular" + i / 10 % 50;
            if (i % 10 == 0 && find(popular, 0) == null) {
                put(popular, 0, text);
            }
        }

        assertThat(IntStream.range(0, 50).filter(i -> find("/popular" + i, 0) != null).count())
                .isGreaterThan(40);
    }

    @Test
    void evictedBodies_thatAreStillBeingRead_countAgainstTheSize() {
        String text = "x".repeat(500_000);
        List<OpenObject> readers = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            put("/" + i, 0, text);
            Optional.ofNullable(store.findFresh(query("/" + i, 0), _ -> true))
                    .ifPresent(readers::add);
            store.purge("/" + i);
        }

        assertThat(store.memory.usedBytes()).isBetween(2L * MEGABYTE, 4L * MEGABYTE);
        readers.forEach(reader -> assertThat(read(reader)).isEqualTo(text));
    }

    @Test
    void purge_removesAllVariants_andCountsThem() {
        IntStream.range(0, 12).forEach(variant -> put("/", variant, "x"));

        assertThat(store.purge("/")).isEqualTo(10);
        assertThat(store.objects("/")).isEmpty();
    }

    @Test
    void softPurge_appliesToALoopWhoseClockIsOneMillisecondBehind() {
        put("/", 0, "x");
        nowMs += 1000;
        assertThat(find("/", 0)).isEqualTo("x");

        store.softPurge("/", SoftPurge.EXPIRE);
        nowMs--;

        assertThat(find("/", 0)).isNull();
    }

    @Test
    void floodOfBans_isBounded_andNoBannedObjectIsServed() {
        put("/first", 0, "x");
        put("/busy", 0, "x");

        store.ban(Ban.parse("req.url == /first"));
        for (int i = 0; i < BanList.MAX_BANS + 100; i++) {
            store.ban(Ban.parse("req.url == /" + i));
            assertThat(find("/busy", 0)).isEqualTo("x");
        }

        assertThat(store.bans()).hasSizeLessThanOrEqualTo(BanList.MAX_BANS);
        assertThat(find("/first", 0)).isNull();
        store.sweepBans();
        assertThat(store.bans()).isEmpty();
    }

    @Test
    void sweep_removesBannedObjectsWithoutARequest() throws Exception {
        put("/", 0, "x");

        store.ban(Ban.parse("obj.status == 200"));

        Polling.await(
                "the sweep",
                () -> store.objectCount() == 0 && store.bans().isEmpty(),
                () -> store.bans().toString());
    }

    @Test
    void waitersOfOneFetch_areBoundedAndCounted() {
        AtomicInteger failures = new AtomicInteger();
        Lookup.Miss first = (Lookup.Miss) store.lookUp(query("/", 0), null);
        for (int i = 0; i < Store.MAX_WAITERS; i++) {
            assertThat(
                            store.lookUp(
                                    query("/", 0),
                                    (_, failed) -> failures.addAndGet(failed ? 1 : 0)))
                    .isInstanceOf(Lookup.Waiting.class);
        }

        assertThat(store.lookUp(query("/", 0), (_, _) -> {})).isInstanceOf(Lookup.Overloaded.class);
        first.fill().fail();

        assertThat(failures).hasValue(Store.MAX_WAITERS);
        assertThat(store.total(Statistic.WAITS_REFUSED)).isEqualTo(1);
    }

    @Test
    void floodOfTagPurges_isBounded_andKeepsOnlyOlderFetchesOut() {
        Fill older = store.register("/older", true);
        for (int i = 0; i <= PurgedTags.MAX_BYTES / 10_000; i++) {
            store.purgeTags(List.of("x".repeat(10_000) + i), false);
        }
        Fill newer = store.register("/newer", true);
        for (int i = 0; i < 20_000; i++) {
            store.purgeTags(List.of("other" + i % 100), false);
        }

        complete(older, new Version("/older", 0, "t", "x", nowMs + 1000), true);
        complete(newer, new Version("/newer", 0, "t", "x", nowMs + 1000), true);

        assertThat(store.objects()).extracting(CachedObject::key).containsExactly("/newer");
    }

    @Test
    void tagPurge_whileTheBodyArrives_laterRequestsFetchAgain() {
        Fill fill = store.register("/", true);
        OpenObject own = begin(fill, new Version("/", 0, "t", "", nowMs + 1000), false);
        fill.stream();

        store.purgeTags(List.of("t"), false);

        assertThat(store.lookUp(query("/", 0), (_, _) -> {})).isInstanceOf(Lookup.Miss.class);
        fill.complete("", request("/", 0));
        assertThat(read(own)).isEmpty();
        assertThat(store.objects()).isEmpty();
    }

    @Test
    void bodyTooLargeToStore_stalledReader_isDroppedOnlyWhileAnotherWaits() {
        Fill fill = store.register("/", true);
        OpenObject fast = begin(fill, new Version("/", 0, "t", "", nowMs + 1000), false);
        try (OpenObject stalled = Objects.requireNonNull(fast.object().open(LOOP))) {
            AtomicInteger wakeUps = new AtomicInteger();
            assertThat(fill.append(Unpooled.wrappedBuffer(new byte[2 * MEGABYTE]))).isFalse();
            fill.dropStalledReaders();
            fill.dropStalledReaders();
            for (ByteBuf piece; (piece = fast.body().read(() -> {})) != null; ) {
                piece.release();
            }
            assertThat(fill.hasRoom(wakeUps::incrementAndGet)).isFalse();

            fill.dropStalledReaders();

            assertThat(wakeUps).hasValue(1);
            assertThat(fill.hasRoom(() -> {})).isTrue();
            assertThat(stalled.body().read(() -> {})).isNull();
            assertThat(stalled.body().state()).isEqualTo(BodySource.State.FAILED);
        }
        fill.append(Unpooled.wrappedBuffer(new byte[] {'x'}));
        fill.complete("", request("/", 0));
        assertThat(read(fast)).isEqualTo("x");
    }

    private void put(String key, int variant, String text) {
        complete(
                store.register(key, true),
                new Version(key, variant, "t", text, nowMs + 60_000),
                true);
    }

    private OpenObject begin(Fill fill, Version version, boolean declaresLength) {
        HttpHead request = request(version.key(), version.variant());
        HttpHead response = response(version.tag());
        StoredHead head = StoredHead.of(response);
        var description =
                new CachedObject.Description(
                        CachedObject.Kind.RESPONSE,
                        head,
                        head,
                        Variant.of(response, request, false).orElseThrow(),
                        Set.of(version.tag()),
                        false,
                        "");
        Lifetime lifetime = new Lifetime(nowMs, version.freshUntilMs() - nowMs, 0, 0, 5000);
        return fill.begin(
                description, lifetime, declaresLength ? version.text().length() : -1, LOOP);
    }

    private void complete(Fill fill, Version version, boolean declaresLength) {
        OpenObject own = begin(fill, version, declaresLength);
        ByteBuf bytes = Unpooled.wrappedBuffer(version.text().getBytes(StandardCharsets.US_ASCII));
        while (bytes.isReadable()) {
            fill.append(bytes.readSlice(Math.min(bytes.readableBytes(), 7001)));
        }
        fill.complete("", request(version.key(), version.variant()));
        assertThat(read(own).equals(version.text())).isTrue();
    }

    private @Nullable String find(String key, int variant) {
        OpenObject found = store.findFresh(query(key, variant), _ -> true);
        return found == null ? null : read(found);
    }

    private Query query(String key, int variant) {
        return new Query(key, request(key, variant), RequestLimits.NONE, nowMs, LOOP, false);
    }

    private static String read(OpenObject object) {
        try (object) {
            StringBuilder text = new StringBuilder();
            for (ByteBuf piece = object.body().read(() -> {});
                    piece != null;
                    piece = object.body().read(() -> {})) {
                text.append(piece.toString(StandardCharsets.US_ASCII));
                piece.release();
            }
            assertThat(object.body().state()).isEqualTo(BodySource.State.ENDED);
            return text.toString();
        }
    }

    private static HttpHead request(String key, int variant) {
        HttpHead head = new HttpHead();
        head.startRequest("GET", key, 1);
        head.add("V", Integer.toString(variant));
        return head;
    }

    private static HttpHead response(String tag) {
        HttpHead head = new HttpHead();
        head.startResponse(1, 200, "OK");
        head.add("Vary", "V");
        head.add("Tag", tag);
        return head;
    }
}
