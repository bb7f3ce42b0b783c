package io.aplomb.daemon.service;

/**
 * Immutable status of a component of the daemon.
 *
 * @param name such as {@code balancer}
 * @param file its file in the configuration directory
 * @param detail why the file is not in force; empty if it is
 */
public record ComponentStatus(String name, String file, State state, String detail) {

    /** The state of a component. */
    public enum State {
        /** The daemon is starting it for the first time. */
        STARTING,
        /** It runs with the file as the daemon last read it. */
        RUNNING,
        /** The file was refused, and the component runs with its previous configuration. */
        REFUSED,
        /** It is not running, and the daemon keeps trying to start it. */
        FAILED
    }
}
