package io.aplomb.storage.drbd.host;

import io.aplomb.storage.program.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows {@code drbdsetup events2}, which prints a line for each change of a resource.
 * Thread-safe.
 */
public final class DeviceEvents implements AutoCloseable {
    private final String name;
    private final Runnable listener;
    private @Nullable Process process;
    private boolean closed;

    /** Creates the object without starting the program. The listener must not block. */
    public DeviceEvents(String name, Runnable listener) {
        this.name = name;
        this.listener = listener;
    }

    /** Returns whether changes are being delivered. */
    public synchronized boolean isFollowing() {
        return process != null && process.isAlive();
    }

    /** Starts the program, unless it is running. It begins with the current state. */
    public synchronized void follow() throws IOException {
        Optional<Path> program = Program.DRBDSETUP.path();
        if (!closed && !isFollowing() && program.isPresent()) {
            Process started =
                    new ProcessBuilder(program.get().toString(), "events2", name)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            process = started;
            // A virtual thread would keep its carrier while it reads from the pipe.
            Thread.ofPlatform().daemon().name("drbd-events-" + name).start(() -> read(started));
        }
    }

    private void read(Process source) {
        try (BufferedReader lines = source.inputReader(StandardCharsets.UTF_8)) {
            while (lines.readLine() != null) {
                listener.run();
            }
        } catch (IOException _) {
            source.destroy();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (process != null) {
            process.destroy();
        }
    }
}
