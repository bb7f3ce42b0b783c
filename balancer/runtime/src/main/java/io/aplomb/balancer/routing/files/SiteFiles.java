package io.aplomb.balancer.routing.files;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.htaccess.FileTree;
import io.aplomb.balancer.htaccess.Htaccess;
import io.aplomb.linux.FileCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The machine's files, as the rules of {@code .htaccess} see them. A file is read for each request,
 * so that a new rule holds for the very next one.
 */
public final class SiteFiles implements FileTree {
    /** Bound on the different texts whose compiled form is kept. */
    private static final int MAX_COMPILED = 128;

    /** The rules of a larger file would delay the other requests of an event loop. */
    private static final int MAX_CACHED_BYTES = 16 << 10;

    private static final Map<String, Htaccess> COMPILED = new ConcurrentHashMap<>();

    private final String root;

    /** Ends a use of the {@link Cached} files. */
    private static final class MustWaitException extends RuntimeException {
        private static final long serialVersionUID = 1;

        MustWaitException() {
            super(null, null, false, false);
        }
    }

    /**
     * Creates the view for the {@link FileThreads}.
     *
     * @param root the directory by which the kind of file system is remembered
     */
    public SiteFiles(String root) {
        this.root = root;
    }

    /** Does some work on an event loop, or returns null if the kernel's caches are not enough. */
    public static <T> @Nullable T withoutWaiting(String root, Function<FileTree, T> work) {
        try {
            return work.apply(new Cached(root));
        } catch (MustWaitException _) {
            return null;
        }
    }

    @Override
    public Kind kind(String path) {
        FileCalls.Status status = FileThreads.calls().status(path);
        if (status == null || !Lookup.isRemote(root, path)) {
            // Only this call distinguishes an absent file from a failure, and finds the kind of
            // file system.
            Lookup lookup = Lookup.waiting(root, path);
            lookup.release();
            status = status == null ? lookup.status() : status;
            if (status == null && lookup.errorStatus() >= 500) {
                String reason = "a file cannot be examined (%s)".formatted(lookup.reason());
                throw new UncheckedIOException(reason, new IOException(reason));
            }
        }
        return kindOf(status);
    }

    private static Kind kindOf(FileCalls.@Nullable Status status) {
        if (status == null || !(status.isFile() || status.isDirectory())) {
            return Kind.NOTHING;
        }
        return status.isDirectory()
                ? Kind.DIRECTORY
                : status.sizeBytes() == 0 ? Kind.EMPTY_FILE : Kind.FILE;
    }

    @Override
    public Htaccess rules(String path) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(Path.of(ByteStrings.decodeUtf8(path)))) {
            bytes = in.readNBytes(Htaccess.MAX_BYTES + 1);
        } catch (IOException | InvalidPathException failed) {
            throw new IOException(path + " cannot be read", failed);
        }
        if (bytes.length > Htaccess.MAX_BYTES) {
            throw new IOException(path + " is larger than 1 MiB");
        }
        if (COMPILED.size() > MAX_COMPILED) {
            COMPILED.clear();
        }
        return COMPILED.computeIfAbsent(
                new String(bytes, StandardCharsets.ISO_8859_1), Htaccess::parse);
    }

    /** The files that the kernel has cached, and the rules that are already compiled. */
    private record Cached(String root) implements FileTree {
        private Lookup find(String path) {
            Lookup found = Lookup.cached(root, path);
            if (found == null) {
                throw new MustWaitException();
            }
            return found;
        }

        @Override
        public Kind kind(String path) {
            Lookup found = find(path);
            found.release();
            return kindOf(found.status());
        }

        @Override
        public Htaccess rules(String path) {
            Lookup found = find(path);
            try (Arena arena = Arena.ofConfined()) {
                OpenFile file = found.file();
                long sizeBytes = found.status() == null ? 0 : found.status().sizeBytes();
                if (file == null || sizeBytes > MAX_CACHED_BYTES) {
                    throw new MustWaitException();
                }
                MemorySegment bytes = arena.allocate(sizeBytes);
                Htaccess known =
                        file.readCached(0, bytes) == sizeBytes
                                ? COMPILED.get(
                                        new String(
                                                bytes.toArray(ValueLayout.JAVA_BYTE),
                                                StandardCharsets.ISO_8859_1))
                                : null;
                if (known == null) {
                    throw new MustWaitException();
                }
                return known;
            } finally {
                found.release();
            }
        }
    }
}
