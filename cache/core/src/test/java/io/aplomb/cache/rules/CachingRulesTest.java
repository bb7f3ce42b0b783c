package io.aplomb.cache.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import java.util.Optional;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test names cite the sections of RFC 9111, unless they name another RFC. */
class CachingRulesTest {
    /** Sun, 06 Nov 1994 08:49:37 GMT. */
    private static final long NOW_MS = 784_111_777_000L;

    private static final String NOW = "Sun, 06 Nov 1994 08:49:37 GMT";
    private static final String EARLIER = "Sun, 06 Nov 1994 08:49:27 GMT";
    private static final String LATER = "Sun, 06 Nov 1994 08:49:47 GMT";

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "200; ; ; ",
                "302; ; ; status 302 without a lifetime",
                "599; Cache-Control: max-age=1; ; ",
                "206; Cache-Control: max-age=1; ; status 206",
                "304; Cache-Control: max-age=1; ; status 304",
                "200; Cache-Control: No-Store; ; no-store",
                "200; ; Cache-Control: no-store; no-store",
                "200; Cache-Control: private=\"a\", max-age=1; ; private",
                "200; Cache-Control: no-cache; ; ",
                "200; Cache-Control: no-cache=\"a, b\"; ; no-cache with field names",
                "200; Cache-Control: no-store, must-understand; ; ",
                "599; Cache-Control: max-age=1, must-understand; ; status 599",
                "200; Cache-Control: max-age=1; Authorization: x; Authorization",
                "200; Cache-Control: s-maxage=1; Authorization: x; ",
                "200; Cache-Control: no-store|CDN-Cache-Control: max-age=1; ; ",
                "200; Cache-Control: max-age=1|CDN-Cache-Control: private; ; private"
            })
    void storing_section3(int status, String fields, String requestFields, String refusal) {
        HttpHead response = response(status, fields);

        assertThat(
                        Storability.refusal(
                                request(requestFields),
                                response,
                                CacheControl.ofResponse(response)))
                .isEqualTo(Optional.ofNullable(refusal));
    }

    @Test
    void storedFields_section3_1_omitThoseOfTheConnection() {
        StoredHead stored =
                StoredHead.of(
                        response(
                                200,
                                "Connection: a|A: 1|B: 2|Keep-Alive: x|Age: 3|Proxy-Authenticate: y|B: 3"));

        assertThat(text(stored)).isEqualTo("B: 2|B: 3");
    }

    @Test
    void update_section3_2_replacesAllLinesOfAName_butNotTheLength() {
        StoredHead stored = StoredHead.of(response(200, "A: 1|B: 2|b: 3"));

        assertThat(text(stored.updatedBy(response(304, "B: 4|Content-Length: 9"))))
                .isEqualTo("A: 1|B: 4");
    }

    @Test
    void update_section3_2_keepsTheFieldsThatTheBodyDependsOn() {
        StoredHead stored = StoredHead.of(response(200, "ETag: \"a\"|Content-Encoding: gzip"));

        assertThat(
                        text(
                                stored.updatedBy(
                                        response(
                                                304,
                                                "ETag: \"b\"|Content-Encoding: br|Content-Range: x|B: 1"))))
                .isEqualTo("ETag: \"a\"|Content-Encoding: gzip|B: 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Vary: A; A: 1; A: 1|B: 2; true",
                "Vary: A; A: 1; A: 2; false",
                "Vary: A; A: 1; ; false",
                "Vary: A; ; A: ; false",
                "Vary: A|Vary: B; A: 1|B: 1; A: 1|B: 2; false",
                "Vary: A; A: 1, 2; a: 1|a: 2; true",
                "Vary: A, *; ; ; false",
                "Vary: Accept-Encoding|Content-Encoding: br; Accept-Encoding: br; Accept-Encoding: gzip, BR; true",
                "Vary: Accept-Encoding|Content-Encoding: br; Accept-Encoding: br; Accept-Encoding: gzip; false",
                "Vary: Accept-Encoding|Content-Encoding: x; Accept-Encoding: x; Accept-Encoding: y; false"
            })
    void vary_section4_1(String fields, String first, String second, boolean matches) {
        Optional<Variant> variant = Variant.of(response(200, fields), request(first), true);

        assertThat(variant.filter(found -> found.matches(request(second))).isPresent())
                .isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "; 7; 8; 9",
                "Cache-Control: max-age=0060; 60; 8; 9",
                "Cache-Control: max-age=0, s-maxage=5; 5; 0; 0",
                "Cache-Control: max-age=-1; 0; 0; 0",
                "Cache-Control: x=\"a, max-age=9\", max-age=1; 1; 8; 9",
                "Cache-Control: max-age=99999999999999999999; 2147483648; 8; 9",
                "Cache-Control: max-age=5, no-cache, stale-if-error=5; 0; 0; 0",
                "Cache-Control: max-age=5, must-revalidate, stale-while-revalidate=5; 5; 0; 0",
                "Cache-Control: max-age=5, stale-while-revalidate=2, stale-if-error=3; 5; 2; 3",
                "Expires: " + LATER + "; 10; 8; 9",
                "Expires: " + LATER + "|Date: " + EARLIER + "; 20; 8; 9",
                "Expires: " + LATER + "|Expires: " + LATER + "; 0; 0; 0",
                "Expires: 0; 0; 0; 0",
                "Expires: 0|Cache-Control: max-age=5; 5; 8; 9",
                "Expires: " + LATER + "|CDN-Cache-Control: public; 7; 8; 9",
                "Cache-Control: max-age=5|CDN-Cache-Control: x, max-age=6; 6; 8; 9",
                "Cache-Control: max-age=5|CDN-Cache-Control: max-age=\"6\"; 5; 8; 9",
                "Cache-Control: max-age=5|CDN-Cache-Control: max-age=6, &&; 5; 8; 9"
            })
    void lifetime_section4_2_1_andRfc5861And9213(String fields, long ttl, long grace, long error) {
        HttpHead response = response(200, fields);
        Lifetime defaults = new Lifetime(NOW_MS, 7000, 8000, 9000, 1);

        assertThat(
                        Freshness.lifetime(
                                response, CacheControl.ofResponse(response), defaults, NOW_MS))
                .isEqualTo(new Lifetime(NOW_MS, ttl * 1000, grace * 1000, error * 1000, 1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"; 0", "Age: 7; 7050", "Age: 7, 0|Age: 1; 7050", "Age: 7.0; 0", "Age: -7; 0"})
    void age_sections4_2_3And5_1(String fields, long ageMs) {
        assertThat(Freshness.initialAgeMs(response(200, fields), 50)).isEqualTo(ageMs);
    }

    /** The response is fresh for 10 s, then in grace for 5 s, and covers errors for 20 s. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "; 9; FRESH",
                "; 10; GRACE",
                "; 15; VALIDATE",
                "Cache-Control: no-cache; 0; VALIDATE",
                "Pragma: no-cache; 0; VALIDATE",
                "Pragma: no-cache|Cache-Control: x; 0; FRESH",
                "Cache-Control: max-age=5; 4; FRESH",
                "Cache-Control: max-age=5; 6; VALIDATE",
                "Cache-Control: min-fresh=5; 4; FRESH",
                "Cache-Control: min-fresh=5; 6; VALIDATE",
                "Cache-Control: max-stale=8; 17; FRESH",
                "Cache-Control: max-stale=8; 19; VALIDATE",
                "Cache-Control: max-stale; 29; FRESH",
                "Cache-Control: max-stale; 31; VALIDATE"
            })
    void requestDirectives_section5_2_1(String fields, long ageSeconds, RequestLimits.Use use) {
        RequestLimits limits = RequestLimits.of(CacheControl.ofRequest(request(fields)));

        assertThat(limits.use(new Lifetime(0, 10_000, 5000, 20_000, 0), ageSeconds * 1000))
                .isEqualTo(use);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "If-None-Match: \"b\", W/\"a\"; true",
                "If-None-Match: *; true",
                "If-None-Match: a; false",
                "If-None-Match: \"b\"|If-Modified-Since: " + LATER + "; false",
                "If-Modified-Since: " + NOW + "; true",
                "If-Modified-Since: " + EARLIER + "; false",
                "If-Modified-Since: x; false"
            })
    void conditions_section4_3_2(String fields, boolean notModified) {
        HttpHead response = response(200, "ETag: \"a\"|Last-Modified: " + NOW);

        assertThat(Validators.isNotModified(request(fields), response, NOW_MS))
                .isEqualTo(notModified);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "; false",
                "ETag: \"a\"; false",
                "ETag: \"b\"; true",
                "Last-Modified: " + NOW + "; true"
            })
    void headResponse_section4_3_5(String fields, boolean contradicts) {
        StoredHead stored = StoredHead.of(response(200, "ETag: \"a\""));

        assertThat(Validators.contradicts(response(200, fields), stored, 5)).isEqualTo(contradicts);
    }

    @Test
    void invalidation_section4_4_staysOnTheHost() {
        HttpHead response = response(201, "Location: ../c?d|Content-Location: http://other/e");

        assertThat(Invalidation.referencedTargets(response, "h", "/a/b/x"))
                .containsExactly("/a/c?d");
        assertThat(Invalidation.applies(HttpMethod.OTHER, 302)).isTrue();
        assertThat(Invalidation.applies(HttpMethod.POST, 500)).isFalse();
        assertThat(Invalidation.applies(HttpMethod.OPTIONS, 200)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Range: bytes=2-4; 206 bytes 2-4/10",
                "Range: bytes=2-; 206 bytes 2-9/10",
                "Range: bytes=2-99; 206 bytes 2-9/10",
                "Range: bytes=-3; 206 bytes 7-9/10",
                "Range: bytes=-30; 206 bytes 0-9/10",
                "Range: bytes=10-; 416 bytes */10",
                "Range: bytes=-0; 416 bytes */10",
                "Range: bytes=4-2; 200",
                "Range: bytes=1-2,4-5; 200",
                "Range: bytes=-; 200",
                "Range: bytes=2-4|If-Range: \"a\"; 206 bytes 2-4/10",
                "Range: bytes=2-4|If-Range: W/\"a\"; 200"
            })
    void range_rfc9110Section14(String fields, String expected) {
        HttpHead response = response(200, "ETag: \"a\"");

        ByteRange.of(request(fields), response, 10).ifPresent(range -> range.applyTo(response, 10));

        assertThat(
                        (response.status()
                                        + " "
                                        + response.firstValue(FieldName.of("Content-Range")))
                                .strip())
                .isEqualTo(expected);
    }

    @Test
    void cacheStatus_rfc9211() {
        Lifetime lifetime = new Lifetime(0, 5000, 0, 0, 0);

        assertThat(CacheStatus.MISS.member("c", lifetime, 0))
                .isEqualTo("\"c\"; fwd=miss; stored; ttl=5");
        assertThat(CacheStatus.STALE.member("c", lifetime, 5001)).isEqualTo("\"c\"; hit; ttl=-1");
        assertThat(CacheStatus.MISS.member("c", null, 0)).isEqualTo("\"c\"; fwd=miss");
    }

    private static HttpHead request(String fields) {
        HttpHead head = new HttpHead();
        head.startRequest("GET", "/", 1);
        return withFields(head, fields);
    }

    private static HttpHead response(int status, String fields) {
        HttpHead head = new HttpHead();
        head.startResponse(1, status, "");
        return withFields(head, fields);
    }

    private static HttpHead withFields(HttpHead head, String fields) {
        for (String line : fields == null ? new String[0] : fields.split("\\|")) {
            String[] parts = line.split(":", 2);
            assertThat(head.add(parts[0], parts[1].strip())).isTrue();
        }
        return head;
    }

    private static String text(StoredHead stored) {
        HttpHead head = new HttpHead();
        assertThat(stored.copyTo(head)).isTrue();
        StringJoiner lines = new StringJoiner("|");
        head.forEach((name, value) -> lines.add(name + ": " + value));
        return lines.toString();
    }
}
