package org.apache.ratis.util;

import io.aplomb.host.file.AtomicFile;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * The stream with which Ratis writes a node's vote, the membership and the checksums of snapshots.
 * It replaces the class of the same name in Ratis 3.3.0, which renames its temporary file even if a
 * write has failed, and does not sync the directory. A full disk could therefore erase the vote,
 * and a power failure could bring back an earlier one.
 *
 * <p>This class precedes the original on Maven's class paths, and {@code app/pom.xml} omits the
 * original from the jar.
 *
 * <p>Nothing is written before {@link #close}. Not thread-safe.
 */
@NullMarked
public final class AtomicFileOutputStream extends ByteArrayOutputStream {
    /** The suffix of the temporary files that Ratis deletes or ignores. */
    public static final String TMP_EXTENSION = ".tmp";

    private final File file;
    private boolean closed;

    /** Creates a stream that will create or replace a file. */
    public AtomicFileOutputStream(File file) {
        this.file = file;
    }

    /** Returns the temporary file that the original class may have left beside a file. */
    public static File getTemporaryFile(File file) {
        return new File(file.getPath() + TMP_EXTENSION);
    }

    /**
     * Replaces the file, atomically and durably. Further calls do nothing.
     *
     * @throws IOException if that fails; the file then has either its old or its new content
     */
    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            AtomicFile.write(file.toPath(), toByteArray(), AtomicFile.Mode.DEFAULT);
        }
    }
}
