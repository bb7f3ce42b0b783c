package io.aplomb.balancer.state;

import io.aplomb.balancer.model.EndpointSpec;
import org.jspecify.annotations.Nullable;

/**
 * Address of a server's agent and the string sent to it.
 *
 * @param address null for the server's address
 * @param port 0 for the server's port
 * @param send the string sent after connecting, or null
 */
public record AgentTarget(@Nullable EndpointSpec address, int port, @Nullable String send) {

    public CheckTarget location() {
        return new CheckTarget(address, port);
    }

    public AgentTarget at(CheckTarget location) {
        return new AgentTarget(location.address(), location.port(), send);
    }

    public AgentTarget withSend(String text) {
        return new AgentTarget(address, port, text);
    }
}
