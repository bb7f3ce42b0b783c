package io.aplomb.vip.node;

import io.aplomb.linux.Descriptors;
import io.aplomb.linux.SystemCallException;
import io.aplomb.vip.model.NotifyFifo;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writer for a notify FIFO. The FIFO is opened for reading and writing, so writes never wait for a
 * reader. If it is full, lines are dropped with a warning.
 */
public final class NotifyPipe implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(NotifyPipe.class);

    /** Owner-only permissions, as in keepalived. */
    private static final int MODE = 0600;

    private final String path;
    private final int fd;

    private NotifyPipe(String path, int fd) {
        this.path = path;
        this.fd = fd;
    }

    /** Creates the FIFO if necessary and opens it. Logs a warning and returns empty on failure. */
    public static Optional<NotifyPipe> open(NotifyFifo configured) {
        String path = configured.path();
        try {
            make(configured);
            return Optional.of(new NotifyPipe(path, Descriptors.openPipe(path)));
        } catch (IOException e) {
            LOG.warn("{}: notify_fifo: {}", configured.position(), e.getMessage());
            return Optional.empty();
        }
    }

    private static void make(NotifyFifo configured) throws IOException {
        Path path = Path.of(configured.path());
        if (Files.exists(path)) {
            return;
        }
        Descriptors.makePipe(configured.path(), MODE);
        if (configured.owner() != null) {
            PosixFileAttributeView view =
                    Files.getFileAttributeView(path, PosixFileAttributeView.class);
            view.setOwner(
                    path.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName(configured.owner().user()));
        }
    }

    /** Writes one line, or drops it if the FIFO is full. */
    public void write(String line) {
        try {
            Descriptors.write(fd, line.getBytes(StandardCharsets.UTF_8));
        } catch (SystemCallException full) {
            LOG.warn("notify_fifo {}: {}; dropped: {}", path, full.errnoName(), line.strip());
        }
    }

    @Override
    public void close() {
        Descriptors.release(fd);
    }
}
