package io.aplomb.cache.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.cache.ban.Ban;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.RequestLimits;
import io.aplomb.cache.rules.StoredHead;
import io.aplomb.cache.rules.Variant;
import io.aplomb.host.time.SystemClock;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy of an open file has what a killed process leaves behind. */
class FileStoreTest {
    private static final Store.Limits LIMITS = new Store.Limits(4 << 20, 1 << 20, 10);
    private static final long BOOT = 7;

    @TempDir Path directory;
    private final List<Store> opened = new ArrayList<>();
    private final long nowMs = System.currentTimeMillis();

    @AfterEach
    void close() {
        opened.forEach(Store::close);
    }

    private Store open(String name, long boot) throws IOException {
        opened.add(
                Store.open(
                        StorageFile.open(directory.resolve(name), LIMITS.sizeBytes(), boot),
                        LIMITS,
                        1 << 30,
                        SystemClock.INSTANCE));
        return opened.getLast();
    }

    private Path crash() throws IOException {
        return Files.copy(
                directory.resolve("file"),
                directory.resolve("copy"),
                StandardCopyOption.REPLACE_EXISTING);
    }

    private static HttpHead request(String url) {
        HttpHead head = new HttpHead();
        head.startRequest("GET", url, 1);
        return head;
    }

    private void put(Store store, String url, String body) {
        HttpHead response = new HttpHead();
        response.startResponse(1, 200, "OK");
        response.add("Path", url);
        StoredHead head = StoredHead.of(response);
        Fill fill = store.register(url, false);
        fill.begin(
                        new CachedObject.Description(
                                CachedObject.Kind.RESPONSE,
                                head,
                                head,
                                Variant.ANY,
                                Set.of("tag" + url),
                                false,
                                ""),
                        new Lifetime(nowMs - 5000, 3_600_000, 0, 0, 60_000),
                        body.length() % 2 == 0 ? body.length() : -1,
                        Runnable::run)
                .close();
        fill.append(Unpooled.wrappedBuffer(body.getBytes(ISO_8859_1)));
        fill.complete("", request(url));
    }

    private static String get(Store store, String url) {
        try (OpenObject found =
                store.findFresh(
                        new Query(
                                url,
                                request(url),
                                RequestLimits.NONE,
                                System.currentTimeMillis(),
                                Runnable::run,
                                false),
                        _ -> true)) {
            if (found == null) {
                return "miss";
            }
            StringBuilder body = new StringBuilder();
            for (ByteBuf piece = found.body().read(() -> {});
                    piece != null;
                    piece = found.body().read(() -> {})) {
                body.append(piece.toString(ISO_8859_1));
                piece.release();
            }
            return body.toString();
        }
    }

    @Test
    void crash_afterInvalidations_keepsTheRestWithItsAge() throws IOException {
        Store store = open("file", BOOT);
        IntStream.range(0, 1000).forEach(i -> put(store, "/" + i, "body " + i));
        store.purge("/1");
        store.purgeTags(List.of("tag/2"), true);
        store.ban(Ban.parse("req.url == /3"));
        put(store, "/4", "new");
        crash();

        Store restarted = open("copy", BOOT);

        assertThat(IntStream.range(0, 5).mapToObj(i -> get(restarted, "/" + i)))
                .containsExactly("body 0", "miss", "miss", "miss", "new");
        assertThat(IntStream.range(5, 1000))
                .allMatch(i -> get(restarted, "/" + i).equals("body " + i));
        assertThat(restarted.objects("/0").getFirst().lifetime().originMs())
                .isEqualTo(nowMs - 5000);
        assertThat(restarted.objects("/2")).as("softly purged").hasSize(1);
        assertThat(restarted.purgeTags(List.of("tag/0"), false)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"torn body", "tag/torn"})
    void crash_withADamagedBodyOrRecord_makesThatObjectAMiss(String damaged) throws IOException {
        Store store = open("file", BOOT);
        put(store, "/torn", "torn body");
        put(store, "/whole", "whole body");
        Path copy = crash();
        Files.writeString(
                copy,
                Files.readString(copy, ISO_8859_1)
                        .replace(damaged, damaged.toUpperCase(Locale.ROOT)),
                ISO_8859_1);

        Store restarted = open("copy", BOOT);

        assertThat(List.of(get(restarted, "/torn"), get(restarted, "/whole")))
                .containsExactly("miss", "whole body");
    }

    @Test
    void reboot_keepsOnlyAFileThatWasClosed() throws IOException {
        Store store = open("file", BOOT);
        put(store, "/a", "a");
        crash();
        store.close();

        assertThat(get(open("copy", BOOT + 1), "/a")).isEqualTo("miss");
        assertThat(get(open("file", BOOT + 1), "/a")).isEqualTo("a");
    }

    @Test
    void file_inUse_isReplaced_andOneWithOtherContentIsLeftAlone() throws IOException {
        Store first = open("file", BOOT);
        put(first, "/a", "a");
        Path other = Files.writeString(directory.resolve("other"), "text");

        assertThat(get(open("file", BOOT), "/a")).isEqualTo("miss");
        assertThat(get(first, "/a")).isEqualTo("a");
        assertThatThrownBy(() -> open("other", BOOT)).hasMessageContaining("other content");
        assertThat(other).hasContent("text");
    }

    @Test
    void churn_ofManyTimesTheSize_leavesOnlyIntactObjects() throws IOException {
        Store store = open("file", BOOT);
        SplittableRandom random = new SplittableRandom(1);
        Map<String, String> latest = new HashMap<>();
        for (int i = 0; i < 1500; i++) {
            String url = "/" + random.nextInt(300);
            latest.put(url, (i + " ").repeat(1 + random.nextInt(1 << random.nextInt(17))));
            put(store, url, latest.get(url));
        }
        long stored = store.objectCount();
        crash();

        Store restarted = open("copy", BOOT);

        assertThat(restarted.objectCount()).isGreaterThan(stored * 9 / 10);
        latest.forEach((url, body) -> assertThat(get(restarted, url)).isIn("miss", body));
    }
}
