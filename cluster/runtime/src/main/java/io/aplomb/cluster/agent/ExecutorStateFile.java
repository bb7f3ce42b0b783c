package io.aplomb.cluster.agent;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.AtomicFile.Mode;
import io.aplomb.host.file.AtomicFile.Option;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * File in the run directory that passes an {@link ExecutorState} to the next daemon. It is not
 * synchronized to disk, because it has no meaning after a reboot. Only its owner can read it,
 * because resource parameters may contain passwords.
 *
 * <p>Thread-safe.
 */
final class ExecutorStateFile {

    private static final Logger LOG = LoggerFactory.getLogger(ExecutorStateFile.class);
    private static final TypeAdapter<ExecutorState> JSON =
            new Gson().getAdapter(ExecutorState.class);

    private final Path file;
    private @Nullable ExecutorState written;
    private volatile boolean failing;
    private boolean closed;

    ExecutorStateFile(AgentPaths paths) {
        this.file = paths.run().resolve("aplomb-executor.json");
    }

    /** Returns the saved state, or empty if there is none or it cannot be read. */
    Optional<ExecutorState> read() {
        try {
            return Optional.ofNullable(JSON.fromJson(Files.readString(file)));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException | RuntimeException unreadable) {
            LOG.warn("cannot read {}: {}", file, unreadable.toString());
            return Optional.empty();
        }
    }

    /**
     * Saves the current state if it has changed. A failure is logged and removes the file, so that
     * the next daemon cannot mistake an outdated state for the current one.
     *
     * @param current called under this object's lock, so that an older state never replaces a newer
     */
    synchronized void save(Supplier<ExecutorState> current) {
        ExecutorState state = current.get();
        if (closed || state.equals(written)) {
            return;
        }
        try {
            byte[] bytes = JSON.toJson(state).getBytes(StandardCharsets.UTF_8);
            AtomicFile.write(file, bytes, Mode.PRIVATE, Option.NO_SYNC);
            written = state;
            failing = false;
        } catch (IOException failure) {
            if (!failing) {
                LOG.warn(
                        "cannot write {}, so a restarted daemon cannot adopt the resources: {}",
                        file,
                        failure.toString());
            }
            written = null;
            failing = true;
            remove();
        }
    }

    private void remove() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failure) {
            LOG.debug("cannot remove {}: {}", file, failure.toString());
        }
    }

    /** Returns whether the last attempt to save failed. */
    boolean isFailing() {
        return failing;
    }

    /** Ignores all later calls of {@link #save}. The file then belongs to the next daemon. */
    synchronized void close() {
        closed = true;
    }
}
