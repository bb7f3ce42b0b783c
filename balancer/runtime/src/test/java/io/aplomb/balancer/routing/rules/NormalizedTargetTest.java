package io.aplomb.balancer.routing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests {@code normalize-uri} without {@code full} and {@code strict} against the manual;
 * normalize-uri.vtc covers the rest. HAProxy 2.6.12 itself mishandles these forms when a condition
 * follows.
 */
final class NormalizedTargetTest {

    @Test
    void parents_ofTheRoot_stayInFront() {
        assertThat(NormalizedTarget.withoutParents("/a/../../b/../c", false)).isEqualTo("/../c");
        assertThat(NormalizedTarget.withoutParents("/..", false)).isEqualTo("/../");
        assertThat(NormalizedTarget.withoutParents("/a//../b/..", false)).isEqualTo("/a/");
    }

    @Test
    void escapes_malformed_stayAsTheyAre() {
        assertThat(NormalizedTarget.escapes("/%zz%aF%", false, false)).isEqualTo("/%zz%AF%");
        assertThat(NormalizedTarget.escapes("/%zz%41%2f", false, true)).isEqualTo("/%zzA%2f");
        assertThat(NormalizedTarget.escapes("/%zz", true, true)).isNull();
    }
}
