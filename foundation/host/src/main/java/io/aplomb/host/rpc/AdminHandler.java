package io.aplomb.host.rpc;

/** Handler for the command lines received on an admin socket. */
@FunctionalInterface
public interface AdminHandler {
    /**
     * Executes one command line on a dedicated thread, which is interrupted if the client
     * disconnects.
     *
     * @return the exit code
     * @throws InterruptedException if the client disconnects
     */
    int execute(Caller caller) throws InterruptedException;
}
