package io.aplomb.balancer.upstream.health;

/**
 * Operational state of a server as determined by its checks, independent of its administrative
 * modes.
 *
 * <pre>
 *   STOPPED --rise checks pass, slowstart--> STARTING --slowstart over--> RUNNING
 *   STOPPED --rise checks pass-------------------------------------------> RUNNING
 *   any --conditional pass, health stopping--> STOPPING --pass--> STARTING or RUNNING
 *   any --fall checks fail, agent down--> STOPPED
 * </pre>
 */
public enum ServerState {
    /** Receives no traffic. */
    STOPPED,
    /** Up for less than {@code slowstart}; the weight and the connection limit are still rising. */
    STARTING,
    /** Up. */
    RUNNING,
    /** Serves persistent clients but no new ones (NOLB). */
    STOPPING
}
