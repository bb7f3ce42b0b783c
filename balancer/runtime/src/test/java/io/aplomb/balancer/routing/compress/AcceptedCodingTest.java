package io.aplomb.balancer.routing.compress;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.Compression.Algorithm;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares results with those of HAProxy 2.6 for {@code compression algo gzip deflate raw-deflate}.
 */
class AcceptedCodingTest {

    private static final List<Algorithm> ALLOWED =
            List.of(Algorithm.RAW_DEFLATE, Algorithm.DEFLATE, Algorithm.GZIP);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "gzip                          | GZIP",
                "GZip                          | GZIP",
                "br, gzip                      | GZIP",
                "deflate;q=0.5, gzip;q=0.3     | RAW_DEFLATE",
                "deflate;q=0.5, gzip;q=0.501   | GZIP",
                "gzip, deflate                 | GZIP",
                "gzip ; x=y ; q=0.1, deflate   | RAW_DEFLATE",
                "*                             | RAW_DEFLATE",
                "gzip;q=0                      |",
                "gzip;q=0.000, br              |",
                "gzipped                       |",
                "''                            |"
            })
    void choose_acceptEncoding_selectsTheHighestQuality(
            String accepted, @Nullable Algorithm expected) {
        assertThat(AcceptedCoding.choose(request(FieldName.ACCEPT_ENCODING, accepted), ALLOWED))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Mozilla/4.08 [en] (WinNT)                                    | true",
                "Mozilla/4.0 (compatible; MSIE 6.0; Windows NT 5.1)           | true",
                "Mozilla/4.0 (compatible; MSIE 6.0; Windows NT 5.1; SV1)      | false",
                "Mozilla/4.0 (compatible; MSIE 7.0; Windows NT 6.0)           | false",
                "Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101     | false"
            })
    void isFromBrokenBrowser_userAgent_detectsAffectedBrowsers(String agent, boolean broken) {
        assertThat(AcceptedCoding.isFromBrokenBrowser(request(FieldName.USER_AGENT, agent)))
                .isEqualTo(broken);
    }

    private static HttpHead request(FieldName name, String value) {
        HttpHead head = new HttpHead();
        head.startRequest("GET", "/", 1);
        assertThat(head.add(name, value)).isTrue();
        return head;
    }
}
