package io.aplomb.host.process;

import io.aplomb.base.text.TerminalFilter;
import io.aplomb.linux.Descriptors;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The standard streams of a child that must not get a descriptor of this process's terminal. With
 * one, another account could read what root types, even after the child has exited. A stream that
 * is a terminal is copied through a pipe, and output also through a {@link TerminalFilter}. The
 * child inherits the other streams, so their bytes stay as they are. The caller must also give the
 * child its own session, or it could open {@code /dev/tty}.
 */
public final class TerminalRelay {
    private static final Logger LOG = LoggerFactory.getLogger(TerminalRelay.class);

    private static final int INPUT = 0;
    private static final int OUTPUT = 1;
    private static final int ERRORS = 2;

    /** Too short for a person to notice in the echo of a key. */
    private static final long POLL_MS = 10;

    private TerminalRelay() {}

    /** Returns whether any standard stream of this process is a terminal. */
    public static boolean hasTerminal() {
        return Descriptors.isTerminal(INPUT)
                || Descriptors.isTerminal(OUTPUT)
                || Descriptors.isTerminal(ERRORS);
    }

    /** Sets a child's output and errors, for {@link #copyOutput}. */
    public static ProcessBuilder redirectOutput(ProcessBuilder builder) {
        return builder.redirectOutput(redirect(OUTPUT)).redirectError(redirect(ERRORS));
    }

    /** Sets a child's input, for {@link #copyInput}. */
    public static ProcessBuilder redirectInput(ProcessBuilder builder) {
        return builder.redirectInput(redirect(INPUT));
    }

    private static Redirect redirect(int fd) {
        return Descriptors.isTerminal(fd) ? Redirect.PIPE : Redirect.INHERIT;
    }

    /**
     * Starts to pass what is typed to a child, until either side ends. In a background job, the
     * child's input is empty. Does not block.
     */
    public static void copyInput(Process child) {
        if (Descriptors.isTerminal(INPUT)) {
            Thread _ =
                    Thread.ofPlatform()
                            .daemon()
                            .name("terminal-input")
                            .start(() -> passInput(child));
        }
    }

    private static void passInput(Process child) {
        try (OutputStream pipe = child.getOutputStream()) {
            if (Descriptors.isInBackground(INPUT)) {
                return;
            }
            for (int next = System.in.read(); next >= 0; next = System.in.read()) {
                pipe.write(next);
                pipe.flush();
            }
        } catch (IOException ended) {
            LOG.debug("the input of process {} has ended: {}", child.pid(), ended.getMessage());
        }
    }

    /**
     * Copies a child's output until it has exited, and returns its exit code. The pipes are polled,
     * because a read would block for as long as any other process holds their other ends.
     *
     * @throws IOException if the terminal is gone
     */
    public static int copyOutput(Process child) throws IOException, InterruptedException {
        if (!Descriptors.isTerminal(OUTPUT) && !Descriptors.isTerminal(ERRORS)) {
            return child.waitFor();
        }
        try (OutputStream out = filtered(FileDescriptor.out);
                OutputStream err = filtered(FileDescriptor.err);
                InputStream output = child.getInputStream();
                InputStream errors = child.getErrorStream()) {
            // The JDK closes the pipes when the child has exited, and keeps what they held.
            for (boolean more = true; more; ) {
                boolean exited = !child.isAlive();
                int copied = copy(output, out) + copy(errors, err);
                if (copied == 0) {
                    more = !exited;
                    boolean _ = child.waitFor(POLL_MS, TimeUnit.MILLISECONDS);
                }
            }
        }
        return child.exitValue();
    }

    private static OutputStream filtered(FileDescriptor terminal) {
        return new TerminalFilter(new FileOutputStream(terminal), TerminalFilter.Mode.SCREEN);
    }

    private static int copy(InputStream pipe, OutputStream terminal) throws IOException {
        byte[] bytes = pipe.readNBytes(pipe.available());
        terminal.write(bytes);
        return bytes.length;
    }
}
