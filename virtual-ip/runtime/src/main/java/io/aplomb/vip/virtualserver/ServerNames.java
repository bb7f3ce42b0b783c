package io.aplomb.vip.virtualserver;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.RealServer;
import io.aplomb.vip.model.VirtualServer;
import io.aplomb.vip.model.VirtualServer.Service;
import java.util.Locale;

/**
 * Formatter for the names of virtual and real servers, as keepalived writes them to logs and FIFOs.
 */
final class ServerNames {

    private ServerNames() {}

    /** Returns a name such as {@code [10.0.0.1]:tcp:80}, {@code FWM 7} or {@code [group]:0}. */
    static String of(VirtualServer server) {
        if (server.name().startsWith("group ")) {
            return "[%s]:0".formatted(server.name().substring("group ".length()));
        }
        return switch (server.services().getFirst()) {
            case Service.Addresses addresses ->
                    endpoint(addresses.first(), protocol(server), addresses.port());
            case Service.Mark mark -> "FWM " + mark.mark();
        };
    }

    /** Returns a name such as {@code [192.168.0.1]:tcp:80}. */
    static String of(RealServer real, VirtualServer server) {
        boolean marked =
                server.services().stream().allMatch(service -> service instanceof Service.Mark);
        int port = real.port();
        if (port == 0 && server.services().getFirst() instanceof Service.Addresses addresses) {
            port = addresses.port();
        }
        return endpoint(real.address(), marked ? "none" : protocol(server), port);
    }

    private static String protocol(VirtualServer server) {
        return server.protocol().name().toLowerCase(Locale.ROOT);
    }

    private static String endpoint(IpAddress address, String protocol, int port) {
        return "[%s]:%s:%d".formatted(address, protocol, port);
    }
}
