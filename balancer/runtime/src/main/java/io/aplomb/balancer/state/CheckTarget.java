package io.aplomb.balancer.state;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Where a server is checked.
 *
 * @param address null for the server's own
 * @param port 0 for the one of the address, or the server's own
 */
public record CheckTarget(@Nullable EndpointSpec address, int port) {

    /** At another address; a port that was written with the former one stays. */
    public CheckTarget withAddress(IpAddress ip) {
        return new CheckTarget(
                new EndpointSpec.Inet(
                        ip, address instanceof EndpointSpec.Inet former ? former.port() : 0),
                port);
    }

    /** What this says, and what the other says where this is silent. */
    public CheckTarget over(CheckTarget other) {
        CheckTarget moved =
                address instanceof EndpointSpec.Inet(IpAddress ip, int _) && ip != null
                        ? other.withAddress(ip)
                        : other;
        return port == 0 ? moved : moved.withPort(port);
    }

    public CheckTarget withPort(int newPort) {
        return new CheckTarget(address, newPort);
    }
}
