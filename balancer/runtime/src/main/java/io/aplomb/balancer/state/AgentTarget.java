package io.aplomb.balancer.state;

import io.aplomb.balancer.model.EndpointSpec;
import org.jspecify.annotations.Nullable;

/**
 * Where a server's agent is and what it is told.
 *
 * @param address null for the server's own
 * @param port 0 for the server's own
 * @param send what is sent first, null for nothing
 */
public record AgentTarget(@Nullable EndpointSpec address, int port, @Nullable String send) {

    public CheckTarget place() {
        return new CheckTarget(address, port);
    }

    public AgentTarget at(CheckTarget place) {
        return new AgentTarget(place.address(), place.port(), send);
    }

    public AgentTarget withSend(String text) {
        return new AgentTarget(address, port, text);
    }
}
