package io.aplomb.linux;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdMapTest {

    @Test
    void ids_areThoseOfTheRanges() {
        IdMap ordinaryUsers = new IdMap("         0       1000          1\n");
        assertThat(ordinaryUsers.has(0)).isTrue();
        assertThat(ordinaryUsers.has(1)).isFalse();
        assertThat(ordinaryUsers.has(65534)).isFalse();

        IdMap two = new IdMap("0 1000 1\n1 100000 65536\n");
        assertThat(two.has(65536)).isTrue();
        assertThat(two.has(65537)).isFalse();

        assertThat(new IdMap("0 0 4294967295\n").has(Integer.MAX_VALUE)).isTrue();
    }
}
