package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.haproxy.value.Address;
import io.aplomb.balancer.haproxy.value.AddressParser;
import io.aplomb.balancer.model.ConnectOptions.Foreign;
import io.aplomb.balancer.model.ConnectOptions.Source;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;
import java.util.Set;

/**
 * Parser for {@code source ADDRESS[:PORT[-PORT]] [usesrc ...] [interface NAME]}, the source address
 * of server connections.
 */
final class SourceAddress {

    private static final Set<AddressParser.Rule> RANGE =
            Set.of(AddressParser.Rule.NAME, AddressParser.Rule.PORT_RANGE);

    private SourceAddress() {}

    static Source read(Line line, LoadContext load) throws InvalidLineException {
        ConfigToken token = line.take("an address");
        Address address = Addresses.parse(line, token, RANGE);
        if (!(address.endpoint() instanceof EndpointSpec.Inet first)) {
            throw line.error(token, "connections cannot come from '%s'".formatted(token.text()));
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

    private static Foreign foreign(Line line, LoadContext load) throws InvalidLineException {
        ConfigToken token = line.take("an address, client, clientip or hdr_ip(NAME)");
        if (token.is("client") || token.is("clientip")) {
            return new Foreign.Client(token.is("client"));
        }
        if (token.text().startsWith("hdr_ip(")) {
            return new Foreign.Header(
                    load.expressions()
                            .expression(
                                    token, "req." + token.text(), EvaluationStage.SERVER_CHOICE));
        }
        if (Addresses.plain(line, token) instanceof EndpointSpec.Inet address) {
            return new Foreign.Fixed(address);
        }
        throw line.unknown(
                token, "source", List.of("client", "clientip", "hdr_ip(NAME)", "ADDRESS"));
    }
}
