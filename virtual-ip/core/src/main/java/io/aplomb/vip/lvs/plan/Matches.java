package io.aplomb.vip.lvs.plan;

import io.aplomb.vip.model.VirtualServer;
import io.aplomb.vip.model.VirtualServer.Service;
import java.util.ArrayList;
import java.util.List;

/** Conversion of a virtual server's services to packet selectors. */
final class Matches {

    private Matches() {}

    static List<Match> of(VirtualServer server) {
        List<Match> matches = new ArrayList<>();
        for (Service service : server.services()) {
            matches.add(
                    switch (service) {
                        case Service.Addresses(var first, var last, int port) ->
                                new Match.Addresses(server.protocol(), first, last, port);
                        case Service.Mark(long mark, boolean v6) -> new Match.Mark(mark, v6);
                    });
        }
        return matches;
    }
}
