package io.aplomb.cache.vcl;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.SourcePosition;
import io.aplomb.cache.vcl.syntax.Token;
import org.junit.jupiter.api.Test;

/** Tests that a search without a result is not taken for a failed match. */
final class RegexTest {
    @Test
    void matchLimit_failsTheVcl() {
        Token at = new Token(Token.Kind.END, "", SourcePosition.ofFile("test.vcl"), 0);
        Regex regex = new Regex("^(a|aa)+(?=b)", at);
        String text = "a".repeat(200);

        assertThatThrownBy(() -> regex.matches(text)).isInstanceOf(VclFailure.class);
        assertThatThrownBy(() -> regex.substitute(text, "", true)).isInstanceOf(VclFailure.class);
    }
}
