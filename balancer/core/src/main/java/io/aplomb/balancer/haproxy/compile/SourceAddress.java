package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.UsePoint;
import io.aplomb.balancer.haproxy.value.Address;
import io.aplomb.balancer.haproxy.value.AddressParser;
import io.aplomb.balancer.model.ConnectOptions.Foreign;
import io.aplomb.balancer.model.ConnectOptions.Source;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.List;
import java.util.Set;

/** Parser for {@code source ADDRESS[:PORT[-PORT]] [usesrc ...] [interface NAME]}, the source address of server connections. */
final class SourceAddress {

    private static final Set<AddressParser.Rule> RANGE =
            Set.of(AddressParser.Rule.NAME, AddressParser.Rule.PORT_RANGE);

    private SourceAddress() {}

    static Source read(Line line, Load load) throws Refusal {
        Word word = line.take("an address");
        Address address = Addresses.parse(line, word, RANGE);
        if (!(address.endpoint() instanceof EndpointSpec.Inet first)) {
            throw line.error(word, "connections cannot come from '%s'".formatted(word.text()));
        }
        Foreign foreign = null;
        String device = null;
        while (line.takeIf("usesrc") || line.takeIf("interface")) {
            if (line.last().is("usesrc")) {
                foreign = foreign(line, load);
            } else {
                device = line.text("an interface");
            }
        }
        return new Source(first, address.lastPort(), device, foreign);
    }

    private static Foreign foreign(Line line, Load load) throws Refusal {
        Word word = line.take("an address, client, clientip or hdr_ip(NAME)");
        if (word.is("client") || word.is("clientip")) {
            return new Foreign.Client(word.is("client"));
        }
        if (word.text().startsWith("hdr_ip(")) {
            return new Foreign.Header(
                    load.expressions()
                            .expression(word, "req." + word.text(), UsePoint.SERVER_CHOICE));
        }
        if (Addresses.plain(line, word) instanceof EndpointSpec.Inet address) {
            return new Foreign.Fixed(address);
        }
        throw line.unknown(
                word, "source", List.of("client", "clientip", "hdr_ip(NAME)", "ADDRESS"));
    }
}
