package io.aplomb.cluster.fence;

import java.util.Optional;

/** An input to the fencer. */
public sealed interface FenceInput {

    /** The configuration changed. Requests in progress keep using the old one. */
    record Configured(FenceConfiguration configuration) implements FenceInput {}

    /** A device was started on this node, whether or not the configuration contains it. */
    record Registered(FenceDevice device) implements FenceInput {}

    /** A device was stopped on this node. */
    record Unregistered(String name) implements FenceInput {}

    /**
     * A request to fence a node.
     *
     * @param random a random value from 0 to 1, used for random delays
     */
    record FenceRequested(FenceRequest request, double random) implements FenceInput {}

    /**
     * A request to monitor a device.
     *
     * @param id identifies the reply
     */
    record MonitorRequested(String id, String device, long timeoutMs) implements FenceInput {}

    /** The result of a metadata request; the metadata is empty if the request failed. */
    record Described(String agent, Optional<FenceMetadata> metadata, String reason)
            implements FenceInput {}

    /** An agent run ended. */
    record Ended(long run, FenceAgentResult result) implements FenceInput {}

    /** An operator confirmed that a node is down. */
    record Confirmed(String target) implements FenceInput {}

    /** A timer tick. */
    record Tick() implements FenceInput {}
}
