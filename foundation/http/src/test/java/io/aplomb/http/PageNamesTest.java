package io.aplomb.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PageNamesTest {
    private static final String TOKEN = "[^/]{20,}|(?=[^/]*[0-9A-Z])[^/]{8,}";

    private static String expected(String name, String segments) {
        String path = name.replaceFirst("\\?.*", "").replaceAll("/(?:" + segments + ")", "/*");
        return path.substring(0, Math.min(path.length(), 100)).replaceAll("[^ -~]", "?");
    }

    @Test
    void names_agreeWithTheRulesAsRegularExpressions() {
        List<String> pieces =
                List.of("/", "/", "/a", "orders", "subscriptions", "7", "42", "X", "é", "\033");
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            String name =
                    random.ints(random.nextInt(60), 0, pieces.size())
                            .mapToObj(pieces::get)
                            .collect(Collectors.joining("", "GET ", i % 2 == 0 ? "" : "?a=/b"));

            assertThat(PageNames.withoutTokens(name)).isEqualTo(expected(name, TOKEN));
            assertThat(PageNames.pattern(name))
                    .isEqualTo(expected(name, TOKEN + "|[0-9]+(?![^/])"));
        }
    }
}
