package io.aplomb.platform.node;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * The lock that {@code aplomb apply} holds on its machine. It ends with the process, so an
 * interrupted run never blocks the next. A run takes its own lock before it asks the other machines
 * for theirs, so two runs cannot both go ahead.
 */
public final class ApplyLock implements AutoCloseable {
    private final FileChannel file;

    private ApplyLock(FileChannel file) {
        this.file = file;
    }

    /** Takes the lock of a state directory, unless another process has it. */
    public static Optional<ApplyLock> take(Path state) throws IOException {
        FileChannel file =
                FileChannel.open(
                        state.resolve("apply.lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
        FileLock lock = null;
        try {
            lock = file.tryLock();
            return lock == null ? Optional.empty() : Optional.of(new ApplyLock(file));
        } finally {
            if (lock == null) {
                file.close();
            }
        }
    }

    static synchronized boolean isHeld(Path state) throws IOException {
        Optional<ApplyLock> lock = take(state);
        if (lock.isPresent()) {
            lock.get().close();
        }
        return lock.isEmpty();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
