package io.aplomb.platform.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.net.IpAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class PageTest {
    private static final IpAddress FIRST = IpAddress.v4(0xc0000201);
    private static final IpAddress SECOND = IpAddress.v4(0xc0000202);

    private static Page page(String address, String... others) {
        return new Page(URI.create("http://" + address + "/a?b"), "shop.example", List.of(others));
    }

    @Test
    void without_leavesOutAnAddress_butNotTheOnlyOne() {
        Page both = page("192.0.2.1", "192.0.2.2");

        assertThat(both.without(FIRST)).isEqualTo(page("192.0.2.2"));
        assertThat(both.without(SECOND)).isEqualTo(page("192.0.2.1"));
        assertThat(page("192.0.2.1").without(FIRST)).isEqualTo(page("192.0.2.1"));
    }
}
