package io.aplomb.balancer.haproxy.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.model.SocketAccess;
import io.aplomb.base.Diagnostic;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how later or more specific settings override earlier ones where access control depends on
 * it.
 */
class OverridingTest {

    /** Loads a configuration whose lines are separated by semicolons. */
    private static LoadResult load(String lines) {
        return HaproxyConfig.load(
                List.of(new ConfigSource("a.cfg", lines.replace(';', '\n') + "\n")),
                Map.of(),
                new MemoryFiles(Map.of()),
                LoadOptions.forHost("lb1"));
    }

    @ParameterizedTest
    @CsvSource({
        "backend b;stats uri /s, 5",
        "frontend f;bind :1;stats enable;stats uri /s, 6",
        "defaults e from d;stats uri /s;backend b, 5",
        "defaults e from d;stats uri /s;backend b;stats enable, 7",
        "backend b,",
        "backend b;stats uri /s;stats auth other:secret,",
        "backend b;stats http-request deny,",
        "defaults e;mode http;stats enable;backend b;stats uri /s,"
    })
    void statsLine_thatOpensAProtectedPage_getsAdvice(String sections, Integer line) {
        List<Diagnostic> advice =
                load("defaults d;mode http;stats auth admin:secret;" + sections)
                        .diagnostics()
                        .stream()
                        .filter(each -> each.message().contains("drops all inherited"))
                        .toList();

        assertThat(advice)
                .extracting(each -> each.position().line())
                .isEqualTo(line == null ? List.of() : List.of(line));
        assertThat(advice).allSatisfy(each -> assertThat(each.suggestion()).contains("stats auth"));
    }

    @ParameterizedTest
    @CsvSource({
        "unix-bind user www group www;stats socket /s uid 0 gid 1",
        "unix-bind user www group www;unix-bind uid 0 gid 1;stats socket /s"
    })
    void socketOwner_byNumber_replacesAnEarlierName(String lines) {
        var config = Objects.requireNonNull(load("global;" + lines + ";listen l;bind :1").config());

        assertThat(config.global().statsSockets().getFirst().bind().access())
                .isEqualTo(new SocketAccess(-1, 0, 1, null, null));
    }

    @ParameterizedTest
    @CsvSource({
        "http-request deny;listen l;bind :1, only a frontend or a backend can",
        "http-request deny;defaults e from d, only a frontend or a backend can",
        "http-request deny;backend b;frontend f;bind :1, not both",
        "http-request deny;frontend f;bind :1;backend b, not both",
        "tcp-request session reject;backend b, are for frontends",
        "tcp-response content reject;frontend f;bind :1, is for backends",
        "http-request track-sc0 src;backend b;stick-table type ip size 9, must name its table",
        "acl up srv_is_up(s);http-request deny if up;backend b;server s ::1:1, name the backend",
        "http-request deny if { srv_is_up(b/s) };backend b;server s ::1:1;backend c,",
        "http-request track-sc0 src;defaults;listen l;bind :1,",
        "tcp-request inspect-delay 1s;listen l;bind :1,"
    })
    void rulesOfDefaults_inherited_areRefusedWhereHaproxyDoes(String lines, String error) {
        LoadResult result = load("global;stats socket /s;defaults d;mode http;" + lines);

        if (error == null) {
            assertThat(result.config()).isNotNull();
        } else {
            assertThat(result.config()).isNull();
            assertThat(result.diagnostics()).anyMatch(each -> each.message().contains(error));
        }
    }

    @Test
    void patternFile_withCrOrNulInALine_losesTheRestOfThatLine() {
        var files = new FileSampleResources(new MemoryFiles(Map.of("f", "a\r\n#b\rc\nd\0e\n")));

        assertThat(files.lines("f")).containsExactly("a", "#b", "d");
    }
}
