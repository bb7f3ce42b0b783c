package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressCheckTest {
    private static final String PROXY = "02:00:00:00:00:01";
    private static final String HOST = "02:00:00:00:00:02";

    private static IpAddress address(String text) {
        return Objects.requireNonNull(IpAddress.parse(text));
    }

    private static IpNetwork network(String text) {
        return Objects.requireNonNull(IpNetwork.parse(text));
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.100, 192.0.2.0/24", "2001:db8::100, 2001:db8::/64"})
    void user_onANetworkThatAnswersForEveryAddress_isOnlyAnotherHostOrTheGateway(
            String text, String prefix) throws Exception {
        IpAddress wanted = address(text);
        AddressCheck.Request proxy = _ -> Optional.of(PROXY);
        AddressCheck.Request withHost = each -> Optional.of(each.equals(wanted) ? HOST : PROXY);

        assertThat(AddressCheck.user(wanted, network(prefix), false, proxy)).isEmpty();
        assertThat(AddressCheck.user(wanted, network(prefix), true, proxy)).contains(PROXY);
        assertThat(AddressCheck.user(wanted, network(prefix), false, withHost)).contains(HOST);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.100, 192.0.2.0/24, 192.0.2.101",
        "192.0.2.1, 192.0.2.0/31, 192.0.2.0",
        "2001:db8::100, 2001:db8::/64, 2001:db8::",
        "2001:db8::100, 2001:db8::/112, 2001:db8::"
    })
    void user_withASecondAddress_isNotTakenForAProxy(String text, String prefix, String second)
            throws Exception {
        Set<IpAddress> own = Set.of(address(text), address(second));
        AddressCheck.Request host =
                each -> own.contains(each) ? Optional.of(HOST) : Optional.empty();

        assertThat(AddressCheck.user(address(text), network(prefix), false, host)).contains(HOST);
    }
}
