package io.aplomb.http.caching;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CachingRulesTest {

    /** Sun, 09 Sep 2001 01:46:40 GMT. */
    private static final long NOW = 1_000_000_000;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    Server: s | 0
    ETag: "a" | 60
    ETag: "a" & Age: 5 | 0
    Cache-Control: Max-Age="9" | 9
    Cache-Control: max-age=0, s-maxage=7 | 7
    Cache-Control: max-age=9 & Age: 5 | 4
    Cache-Control: max-age=9 & Age: soon | 0
    Cache-Control: max-age=-1 & ETag: "a" | 0
    Cache-Control: max-age=99999999999999999999 | 2147483648
    Cache-Control: x="a, max-age=9" | 0
    Cache-Control: max-age=9 & Expires: 0 | 9
    Expires: 0 & ETag: "a" | 0
    Expires: Sun, 09 Sep 2001 01:46:50 GMT | 10
    """)
    void freshness_ofAResponse_followsSection42(String fields, long seconds) {
        assertThat(Freshness.of(response(fields), NOW, 60).remainingSeconds()).isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    ETag: "a" | If-None-Match: "b", W/"a" | true
    ETag: a | If-None-Match: a | false
    Server: s | If-None-Match: * | true
    ETag: "a" | If-None-Match: "b" & If-Modified-Since: Sun, 09 Sep 2001 01:46:40 GMT | false
    Server: s | If-Modified-Since: Sun, 09 Sep 2001 01:46:40 GMT | true
    Server: s | If-Modified-Since: Sun, 09 Sep 2001 01:46:39 GMT | false
    Date: Sun, 09 Sep 2001 01:00:00 GMT | If-Modified-Since: Sun Sep  9 01:00:00 2001 | true
    Server: s | If-Modified-Since: tomorrow | false
    """)
    void validators_ofAResponse_decideOn304(String stored, String requested, boolean notModified) {
        assertThat(Validators.of(response(stored), NOW).isNotModified(request(requested), NOW))
                .isEqualTo(notModified);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    Vary: Referer | Referer: first | true
    Vary: referer | Referer: other | false
    Vary: referer | Host: h | false
    Vary: * | Referer: first | false
    Vary: referer, cookie | Referer: first | false
    Vary: accept-encoding | Accept-Encoding: br | true
    Vary: accept-encoding | Accept-Encoding: br, identity;q=0 | false
    Vary: accept-encoding & Content-Encoding: gzip | Accept-Encoding: br, X-GZIP;q=0.01 | true
    Vary: accept-encoding & Content-Encoding: gzip | Accept-Encoding: *, gzip; q=0.0 | false
    Vary: accept-encoding & Content-Encoding: gzip, br | Accept-Encoding: br | false
    Vary: accept-encoding & Content-Encoding: new | Accept-Encoding: new | false
    """)
    void variant_storedForOneRequest_matchesEquivalentRequests(
            String stored, String requested, boolean matches) {
        assertThat(
                        Variant.of(response(stored), selecting("Referer: first"))
                                .filter(variant -> variant.matches(selecting(requested)))
                                .isPresent())
                .isEqualTo(matches);
    }

    private static SelectingFields selecting(String fields) {
        return SelectingFields.of(request(fields), List.of(FieldName.REFERER));
    }

    private static HttpHead request(String fields) {
        HttpHead head = new HttpHead();
        head.startRequest("GET", "/", 1);
        return with(head, fields);
    }

    private static HttpHead response(String fields) {
        HttpHead head = new HttpHead();
        head.startResponse(1, 200, "OK");
        return with(head, fields);
    }

    private static HttpHead with(HttpHead head, String fields) {
        for (String field : fields.split(" & ")) {
            String[] parts = field.split(": ", 2);
            assertThat(head.add(parts[0], parts[1])).isTrue();
        }
        return head;
    }
}
