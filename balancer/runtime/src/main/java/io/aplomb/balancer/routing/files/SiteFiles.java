package io.aplomb.balancer.routing.files;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.htaccess.FileTree;
import io.aplomb.balancer.htaccess.Htaccess;
import io.aplomb.linux.FileCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The machine's files, as the rules of {@code .htaccess} see them. Only for the {@link
 * FileThreads}. A file is read for each request, so that a new rule holds for the very next one.
 */
public final class SiteFiles implements FileTree {
    /** Bound on the different texts whose compiled form is kept. */
    private static final int MAX_COMPILED = 128;

    private static final Map<String, Htaccess> COMPILED = new ConcurrentHashMap<>();

    @Override
    public Kind kind(String path) {
        FileCalls.Status status = FileThreads.calls().status(path);
        if (status == null) {
            // Only this call distinguishes an absent file from a failure.
            Lookup lookup = Lookup.waiting(Htaccess.NAME, path);
            lookup.release();
            status = lookup.status();
            if (status == null && lookup.errorStatus() >= 500) {
                String reason = "a file cannot be examined (%s)".formatted(lookup.reason());
                throw new UncheckedIOException(reason, new IOException(reason));
            }
        }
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
}
