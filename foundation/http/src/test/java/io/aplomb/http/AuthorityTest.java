package io.aplomb.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthorityTest {
    private final HttpHead head = new HttpHead();

    @ParameterizedTest
    @CsvSource({
        "http://w:80/a, w:80, http://w/a, w",
        "https://w:80/a, w:80, https://w:80/a, w:80",
        "http://:, :80, http://, ''",
        "https://:443, :, https://, ''",
        "http://:/a/b, :, http://:/a/b, :",
    })
    void port_default_isRemovedUnlessThePathCouldBeReadAsTheHost(
            String target, String host, String normalTarget, String normalHost) {
        String request = "GET " + target + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n";
        HeadParser.ofRequests(HeadLimits.DEFAULT, Compliance.STRICT)
                .parse(Unpooled.copiedBuffer(request, ISO_8859_1), head);

        Authority.normalize(head);

        assertThat(head.target()).isEqualTo(normalTarget);
        assertThat(head.value(head.hostIndex())).isEqualTo(normalHost);
    }
}
