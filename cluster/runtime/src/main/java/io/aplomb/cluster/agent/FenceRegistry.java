package io.aplomb.cluster.agent;

import java.util.Map;

/**
 * Registry of the fence devices that this node may use. It backs resources of class {@code
 * stonith}.
 *
 * <p>Thread-safe. Calls may block on the fence agent.
 */
public interface FenceRegistry {

    /**
     * Registers a device.
     *
     * @param agent the fence agent, such as {@code fence_ipmilan}
     * @param parameters the fence agent's parameters and Pacemaker's own, such as {@code
     *     pcmk_host_list}
     * @throws InterruptedException if interrupted while waiting
     */
    AgentResult register(String name, String agent, Map<String, String> parameters, long timeoutMs)
            throws InterruptedException;

    /** Removes a device. Does nothing if it is not registered. */
    void unregister(String name);

    /** Returns whether a device is registered. */
    boolean isRegistered(String name);

    /** Runs the fence agent to check that the device responds. */
    AgentResult monitor(String name, long timeoutMs) throws InterruptedException;
}
