package io.aplomb.balancer.state;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Address at which a server is checked.
 *
 * @param address null for the server's address
 * @param port 0 for the port of that address, or else the server's port
 */
public record CheckTarget(@Nullable EndpointSpec address, int port) {

    /** Returns a copy with another IP address, keeping any port of the previous address. */
    public CheckTarget withAddress(IpAddress ip) {
        return new CheckTarget(
                new EndpointSpec.Inet(
                        ip, address instanceof EndpointSpec.Inet previous ? previous.port() : 0),
                port);
    }

    /** Returns the other target, overridden by the values that this one specifies. */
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
