package io.aplomb.lab.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * What a machine lives in, from its boot to its end. Its {@link LabMachine} opens and closes it,
 * one at a time; the rest is for any thread.
 */
sealed interface Housing permits NamespaceHousing, LoopbackHousing {

    /**
     * Makes it, with its addresses.
     *
     * @return its first process, as this computer counts it
     * @throws IOException with the reason; nothing is left then
     */
    long open() throws IOException;

    /** From now on nothing that its programs send arrives. */
    void unplug() throws IOException;

    /** Ends all that runs there, and returns when it has; there may be nothing. */
    void close() throws IOException;

    /** Does something whose sockets are the machine's. */
    <T> T call(Callable<T> work) throws IOException;

    /**
     * The command that leads there: the words of env(1) follow.
     *
     * @param options further ones of nsenter(1)
     */
    List<String> entrance(List<String> options);

    /** The words of a program as they have to be said there. */
    List<String> words(List<String> words);

    /** Whether what leads there stays as the parent of the program. */
    boolean entersByChild();

    /** All processes but the first one, the oldest first. */
    List<Long> processes() throws IOException;

    /** Whether its kernel has an address for its own. */
    boolean holds(String address) throws IOException;

    /** Where a file of the machine is for this process. */
    Path file(Path path);
}
