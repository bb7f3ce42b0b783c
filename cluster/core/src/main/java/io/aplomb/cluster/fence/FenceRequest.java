package io.aplomb.cluster.fence;

/**
 * A request to fence a node.
 *
 * @param id identifies the reply
 * @param target the node to fence
 * @param action off, reboot or on
 * @param timeoutMs the timeout of each action for which the device configures none
 * @param delayMs the delay before the first device acts, added to the device's own delay; a
 *     negative value disables both
 */
public record FenceRequest(String id, String target, String action, long timeoutMs, long delayMs) {}
