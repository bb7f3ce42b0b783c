package io.aplomb.balancer.haproxy.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.haproxy.keyword.KeywordTable;
import io.aplomb.balancer.haproxy.keyword.Scope;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the keyword table lists as honoured exactly the keywords that the compiler handles.
 */
class HandledKeywordsTest {

    static Stream<Scope> scopes() {
        return HandledKeywords.all().keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("scopes")
    void keywordsOfScope_honouredInTheTable_equalThoseWithHandlers(Scope scope) {
        Set<String> handled = HandledKeywords.all().getOrDefault(scope, Set.of());

        assertThat(new TreeSet<>(handled))
                .isEqualTo(new TreeSet<>(KeywordTable.standard().effectiveNames(scope)));
    }
}
