package io.aplomb.cache.varnishd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.SocketException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SlicedFetchTest {
    private static final long END = TestOrigin.HUGE_BYTES;

    private TestOrigin origin;
    private RunningBalancer cache;

    @BeforeEach
    void start() throws Exception {
        origin = new TestOrigin();
        cache =
                new RunningBalancer(
                        "cache c\n total-max-size 4\n max-age 3600\n slice-size 1000\nlisten web\n bind 127.0.0.1:$PORT\n http-request cache-use c\n http-response cache-store c\n server s 127.0.0.1:"
                                + origin.ports[0]
                                + "\n");
    }

    @AfterEach
    void stop() {
        cache.close();
        origin.close();
    }

    private String range(String range) throws IOException {
        return cache.request("h", "GET /huge | Range: bytes=" + range);
    }

    @Test
    void range_atTheEndOfAColdFile_fetchesOneSlice() throws IOException {
        assertThat(range((END - 100) + "-"))
                .startsWith("206")
                .contains("bytes " + (END - 100) + "-" + (END - 1) + "/" + END)
                .endsWith("| " + TestOrigin.hugePart(0, END - 100, END - 1));
        assertThat(origin.ranges).containsExactly("bytes=" + (END - 1000) + "-" + (END - 1));
    }

    @Test
    void suffixRange_onAColdFile_learnsTheLengthFromTheFirstSlice() throws IOException {
        assertThat(range("-100")).endsWith("| " + TestOrigin.hugePart(0, END - 100, END - 1));
        assertThat(origin.ranges).hasSize(2).startsWith("bytes=0-999");
    }

    @Test
    void range_acrossSlices_isWhole_andUsesThoseThatAreStored() throws IOException {
        range("2000-2001");

        assertThat(range("999-3000")).endsWith("| " + TestOrigin.hugePart(0, 999, 3000));
        assertThat(range("1500-2500")).endsWith("| " + TestOrigin.hugePart(0, 1500, 2500));
        assertThat(origin.ranges)
                .containsExactly(
                        "bytes=2000-2999", "bytes=0-999", "bytes=1000-1999", "bytes=3000-3999");
    }

    @Test
    void file_changesBetweenSlices_versionsAreNeverMixed() throws IOException {
        range("0-1");
        origin.version = 1;

        assertThatThrownBy(() -> range("900-1100"))
                .isInstanceOf(SocketException.class)
                .hasMessageContaining("reset");
        assertThat(range("900-1100"))
                .contains("etag: \"1\"")
                .endsWith("| " + TestOrigin.hugePart(1, 900, 1100));
    }

    @Test
    void purge_ofTheUrl_removesAllSlices() throws IOException {
        range("0-2500");
        assertThat(cache.admin("purge", "h/huge")).isEqualTo("c: 3 objects purged");
    }

    @Test
    void server_withoutRanges_hasItsResponseCutToTheRange() throws IOException {
        origin.reset(List.of("/small | 200 | Cache-Control: max-age=60 | 0123456789"));

        assertThat(cache.request("h", "GET /small | Range: bytes=2-4"))
                .startsWith("206")
                .endsWith("| 234");
    }
}
