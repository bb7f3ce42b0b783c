package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.value.ByteStrings;
import org.jspecify.annotations.Nullable;

/**
 * File resolver that resolves relative paths against {@code default-path} (manual 3.1). Confined to
 * the loading thread.
 */
final class RelativeFiles implements FileResolver {

    private final FileResolver files;

    /** Null for the working directory. */
    private @Nullable String directory;

    RelativeFiles(FileResolver files) {
        this.files = files;
    }

    /** Sets the base directory for subsequent relative paths. */
    void setBaseDirectory(@Nullable String newDirectory) {
        directory = newDirectory;
    }

    @Nullable String directory() {
        return directory;
    }

    /** Resolves a path and decodes it from the configuration's byte string to Unicode. */
    String resolve(String path) {
        String name = ByteStrings.decodeUtf8(path);
        return directory == null || name.startsWith("/")
                ? name
                : ByteStrings.decodeUtf8(directory) + "/" + name;
    }

    /** Returns the kind of file at a path returned by {@link #resolve}. */
    Kind kindAt(String path) {
        return files.kind(path);
    }

    /** Returns whether permission is denied for a path returned by {@link #resolve}. */
    boolean isDeniedAt(String path) {
        return files.read(path) instanceof Content.Unreadable(String reason)
                && reason.equals("Permission denied");
    }

    @Override
    public Kind kind(String path) {
        return files.kind(resolve(path));
    }

    @Override
    public Content read(String path) {
        return files.read(resolve(path));
    }

    @Override
    public @Nullable String address(String host) {
        return files.address(host);
    }
}
