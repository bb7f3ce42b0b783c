package io.aplomb.balancer.protocol.fastcgi;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.http.HeadLimits;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResponseTranslatorTest {

    private final ResponseTranslator response =
            new ResponseTranslator(UnpooledByteBufAllocator.DEFAULT, HeadLimits.DEFAULT);

    private String next(String text, boolean ended) {
        response.append(Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1));
        ByteBuf out = response.next(ended);
        return out == null ? "" : out.toString(StandardCharsets.ISO_8859_1);
    }

    private String whole(HttpMethod method, String text) {
        response.start(method, true);
        return next(text, true);
    }

    @ParameterizedTest
    @CsvSource({
        "'Content-Type: a/b', 200 OK",
        "'Status: 404 Away', 404 Away",
        "'Location: /x', 302 Moved Temporarily",
        "'Status: 201 Created\r\nLocation: /x', 201 Created",
    })
    void status_isDerivedFromTheFields(String fields, String status) {
        assertThat(whole(HttpMethod.GET, fields + "\r\n\r\nhi"))
                .startsWith("HTTP/1.1 " + status + "\r\n")
                .doesNotContain("Status:")
                .endsWith("Content-Length: 2\r\n\r\nhi");
    }

    @Test
    void response_arrivingInPieces_isSentInChunks() {
        response.start(HttpMethod.GET, true);
        assertThat(next("A: b\n", false)).isEmpty();
        assertThat(next("\none", false))
                .isEqualTo(
                        "HTTP/1.1 200 OK\r\nA: b\r\nTransfer-Encoding: chunked\r\n"
                                + "\r\n3\r\none\r\n");
        assertThat(next("two", false)).isEqualTo("3\r\ntwo\r\n");
        assertThat(next("", true)).isEqualTo("0\r\n\r\n");
        assertThat(response.endsWithConnection()).isFalse();
    }

    /** On a shared connection, data after a response would be mistaken for the next response. */
    @Test
    void bytes_afterTheBody_areDropped() {
        assertThat(whole(HttpMethod.GET, "Content-Length: 2\r\n\r\nhiHTTP/1.1 200 OK"))
                .endsWith("\r\n\r\nhi");
        assertThat(whole(HttpMethod.HEAD, "A: b\r\n\r\nbody")).endsWith("\r\n\r\n");
        assertThat(whole(HttpMethod.GET, "Status: 304\r\n\r\nbody")).endsWith("\r\n\r\n");
    }

    @Test
    void response_shorterThanDeclared_endsTheConnection() {
        assertThat(whole(HttpMethod.GET, "Content-Length: 9\r\n\r\nhi")).endsWith("\r\n\r\nhi");
        assertThat(response.endsWithConnection()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "no end of the head",
                "Status: 99\r\n\r\n",
                "Status: 100 Continue\r\n\r\n",
                "HTTP/1.1 200 OK\r\nA: b\r\n\r\n",
                "A b: c\r\n\r\n"
            })
    void response_withoutAHead_isReportedAsMalformed(String text) {
        assertThat(whole(HttpMethod.GET, text)).isEqualTo(ResponseTranslator.MALFORMED);
        assertThat(response.endsWithConnection()).isTrue();
    }
}
