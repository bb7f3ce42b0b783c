package io.aplomb.balancer.admin;

/**
 * Result of the process's self-check. Frontends that an operator has stopped are not counted.
 *
 * @param answeringLoops number of event loops that ran a task in time
 * @param boundListeners number of bind lines whose sockets are all open
 */
public record Liveness(int loops, int answeringLoops, int listeners, int boundListeners) {

    /**
     * Returns whether all loops respond, all listeners are bound, and there is at least one
     * listener.
     */
    public boolean isUp() {
        return answeringLoops == loops && boundListeners == listeners && listeners > 0;
    }

    /** Returns the output of {@code show health}. */
    String text() {
        return """
        Status: %s
        Loops: %d/%d
        Listeners: %d/%d
        """
                .formatted(
                        isUp() ? "up" : "down", answeringLoops, loops, boundListeners, listeners);
    }
}
