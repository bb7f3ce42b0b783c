package io.aplomb.platform.node;

import io.aplomb.platform.release.Manifest;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries of the releases to which an archive refers, numbered through all of them. They can
 * only be read in order. Not thread-safe.
 */
final class BaseEntries implements Closeable {
    private final Iterator<Extraction.Release> releases;
    private @Nullable Open open;
    private int nextNumber;

    private record Open(Extraction.Release release, DataInputStream in, FileTime written) {}

    /**
     * An entry of a release.
     *
     * @param written the time of the release's manifest
     */
    record Found(Manifest.Entry entry, Extraction.Release release, FileTime written) {
        Path file() {
            return release.directory().resolve(entry.path());
        }
    }

    BaseEntries(List<Extraction.Release> releases) {
        this.releases = releases.iterator();
    }

    /** Returns an entry, or null if there is none with that number, or a manifest is damaged. */
    @Nullable Found get(int number) throws IOException {
        try {
            Found found = null;
            while (nextNumber <= number && (found = next()) != null) {
                nextNumber++;
            }
            return found;
        } catch (NoSuchFileException | EOFException _) {
            return null;
        }
    }

    private @Nullable Found next() throws IOException {
        while (open != null || releases.hasNext()) {
            if (open == null) {
                Extraction.Release release = releases.next();
                FileTime written = Files.getLastModifiedTime(release.manifest());
                open = new Open(release, Manifest.open(release.manifest()), written);
                open.in().readUTF();
            }
            Manifest.Entry entry = Manifest.Entry.read(open.in());
            if (entry != null) {
                return new Found(entry, open.release(), open.written());
            }
            close();
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        if (open != null) {
            open.in().close();
            open = null;
        }
    }
}
