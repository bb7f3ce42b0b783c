package io.aplomb.host.process;

import io.aplomb.linux.Descriptors;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Runs the process in the background, for {@code -D} and {@code daemon}.
 *
 * <p>HAProxy forks, which the JVM cannot do. Instead, the parent starts the same executable with
 * the same arguments in a new session and waits on a pipe. The child opens everything, writes the
 * pid file and then sends {@code ready}. Only then does the parent exit, so exit code 0 means that
 * the proxy is serving. Inherited descriptors are passed on under the same numbers. The child keeps
 * the parent's standard streams until it is ready, so that its errors are visible.
 */
public final class Daemon {
    /**
     * The environment variable that passes the pipe's descriptor to the child. Its presence
     * identifies the child.
     */
    static final String MARKER = "APLOMB_DAEMON_PIPE";

    private static final byte[] READY = "ready".getBytes(StandardCharsets.UTF_8);

    private Daemon() {}

    /** The child's end of the pipe. A child that cannot serve prints the reason and exits. */
    public static final class Child {
        private final int pipe;

        private Child(int pipe) {
            this.pipe = pipe;
        }

        /** Notifies the parent that this process is serving, and detaches from the terminal. */
        public void ready() throws SystemCallException {
            Descriptors.silenceStandardStreams();
            Descriptors.write(pipe, READY);
            Descriptors.close(pipe);
        }
    }

    /** Returns whether {@link #launch} started the process that has this environment. */
    public static boolean isChild(Map<String, String> environment) {
        return environment.containsKey(MARKER);
    }

    /** Returns the pipe to the waiting parent, if {@link #launch} started this process. */
    public static Optional<Child> child(Map<String, String> environment) {
        String pipe = environment.get(MARKER);
        if (pipe == null || !pipe.matches("[0-9]{1,9}")) {
            return Optional.empty();
        }
        int fd = Integer.parseInt(pipe);
        try {
            Descriptors.closeOnExec(fd, true);
        } catch (SystemCallException notInherited) {
            return Optional.empty();
        }
        return Optional.of(new Child(fd));
    }

    /**
     * Starts the child and blocks until it is serving or has failed. Returns its process ID if it
     * is serving.
     */
    public static OptionalInt launch() throws IOException {
        return launch(List.of());
    }

    /**
     * Like {@link #launch()}, with further {@code NAME=VALUE} entries in the child's environment.
     */
    public static OptionalInt launch(List<String> variables) throws IOException {
        Descriptors.Pipe pipe = Descriptors.pipe();
        int pid;
        try {
            Descriptors.closeOnExec(pipe.writeFd(), false);
            pid =
                    Processes.spawnSelf(
                            Stream.concat(
                                            variables.stream(),
                                            Stream.of(MARKER + "=" + pipe.writeFd()))
                                    .toList());
        } finally {
            Descriptors.close(pipe.writeFd());
        }
        try {
            // A write of a few bytes to a pipe is atomic, and the child's exit ends the read.
            byte[] message = Descriptors.read(pipe.readFd(), READY.length);
            return Arrays.equals(message, READY) ? OptionalInt.of(pid) : OptionalInt.empty();
        } finally {
            Descriptors.close(pipe.readFd());
        }
    }
}
