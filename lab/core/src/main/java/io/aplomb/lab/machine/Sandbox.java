package io.aplomb.lab.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The isolated environment of a machine, from boot to shutdown. Its {@link LabMachine} serializes
 * the calls that open and close it; the other methods are thread-safe.
 */
sealed interface Sandbox permits NamespaceSandbox, LoopbackSandbox {

    /**
     * Creates the sandbox with its addresses.
     *
     * @return the host PID of its init process
     * @throws IOException if creation fails; nothing is left behind
     */
    long open() throws IOException;

    /** Blocks all traffic that its programs send from now on. */
    void unplug() throws IOException;

    /** Kills all its processes, if any, and waits until they have exited. */
    void close() throws IOException;

    /** Runs a task whose sockets belong to the machine. */
    <T> T call(Callable<T> work) throws IOException;

    /**
     * Returns the command prefix that enters the sandbox, to be followed by env(1) arguments.
     *
     * @param options additional nsenter(1) options
     */
    List<String> enterCommand(List<String> options);

    /** Adapts a program's arguments to the sandbox. */
    List<String> adaptArguments(List<String> arguments);

    /** Returns whether the entering command remains as the program's parent process. */
    boolean entersByChild();

    /** Returns the PIDs of all processes except init, oldest first. */
    List<Long> processes() throws IOException;

    /** Returns whether the address is local to the machine. */
    boolean holds(String address) throws IOException;

    /** Translates a path on the machine to one that this process can access. */
    Path file(Path path);
}
