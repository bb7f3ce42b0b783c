package io.aplomb.balancer.expr.convert;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonPathTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            nullValues = "none",
            textBlock =
                    """
                    $.a    | {"a":1,"a":2}           | 1
                    $.a.b  | {"a":{},"a":{"b":2}}    | none
                    $.a[1] | {"b":[0,1],"a":[[2],3]} | 3
                    $[0]   | {"0":1}                 | none
                    $.a    | {"a":1.50e3} rest       | 1.50e3
                    $.a    | {"b":[007,],"a":"x\ty",} | x\ty
                    $.a    | {"a":"é\\u00e9\\u0041"} | éÃ©A
                    $.a    | {"a":"\\\\u00e9"}       | \\u00e9
                    $.a    | {"a":1,"b":             | none
                    $.a    | {"a":1,"b":"\\x"}       | none
                    $.a    | {a:1}                   | none
                    $      | ''                      | none
                    """)
    void find_returnsTheScalarOfAWellFormedDocument(
            String path, String json, @Nullable String expected) {
        assertThat(find(path, json)).isEqualTo(expected);
    }

    @Test
    void find_limitsTheNestingDepth() {
        assertThat(find("$[0]", "[1," + "[".repeat(63) + "]".repeat(64))).isEqualTo("1");
        assertThat(find("$[0]", "[1," + "[".repeat(64) + "]".repeat(65))).isNull();
    }

    private static @Nullable String find(String path, String json) {
        JsonPath.Scalar scalar = Objects.requireNonNull(JsonPath.parse(path)).find(json);
        return scalar == null ? null : scalar.text();
    }
}
