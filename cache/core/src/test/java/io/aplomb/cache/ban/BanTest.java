package io.aplomb.cache.ban;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.StoredHead;
import io.aplomb.http.HttpHead;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BanTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "req.url == /a?b; true", "req.url ~ ^/b; false",
                        "req.url !~ ^/b && req.http.host == h; true",
                "req.url ~ a && obj.status != 200; false", "obj.http.x-tags == \"one two\"; true",
                        "obj.http.X-Tags ~ \\btwo\\b; true",
                "obj.http.absent == \"\"; false", "obj.http.absent != a; true",
                        "obj.http.absent !~ .; false",
                "obj.age > 1m; false", "obj.age >= 1m; true",
                        "obj.ttl < 0.5h && obj.grace == 10s && obj.keep <= 0s; true"
            })
    void expression_isTestedAgainstTheObjectAndTheRequest(String expression, boolean matches) {
        HttpHead request = new HttpHead();
        request.startRequest("GET", "/a?b", 1);
        request.add("Host", "h");
        HttpHead response = new HttpHead();
        response.startResponse(1, 200, "OK");
        response.add("X-Tags", "one two");
        Ban.Subject subject =
                new Ban.Subject(
                        StoredHead.of(response),
                        new Lifetime(0, 120_000, 10_000, 0, 0),
                        request,
                        60_000);

        assertThat(Ban.parse(expression).matches(subject)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "' '; No ban conditions",
                "req.url ~; Expected second operand",
                "req.url ~ a &&; No ban conditions",
                "req.url ~ a || req.url ~ b; Expected &&",
                "bereq.url ~ a; Unknown or unsupported field",
                "req.url > a; expected conditional",
                "req.url ~ (; missing closing parenthesis",
                "req.url ~ \"a; missing closing quote",
                "obj.ttl > 5; expected duration",
                "obj.http. == a; not a field name"
            })
    void malformedExpression_isRefusedWithAReason(String expression, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Ban.parse(expression))
                .withMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({"~", "!~"})
    void regex_atItsMatchLimit_bansTheObject(String operator) {
        HttpHead request = new HttpHead();
        request.startRequest("GET", "/" + "a".repeat(200), 1);
        HttpHead response = new HttpHead();
        response.startResponse(1, 200, "OK");
        Ban.Subject subject =
                new Ban.Subject(
                        StoredHead.of(response), new Lifetime(0, 120_000, 0, 0, 0), request, 0);

        assertThat(Ban.parse("req.url " + operator + " ^/(a|aa)+(?=b)").matches(subject)).isTrue();
    }
}
