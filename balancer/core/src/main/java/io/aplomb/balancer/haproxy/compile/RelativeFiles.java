package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.value.Octets;
import org.jspecify.annotations.Nullable;

/**
 * The files of a configuration, whose relative paths begin where {@code default-path} says (manual
 * 3.1). For the thread that loads.
 */
final class RelativeFiles implements FileResolver {

    private final FileResolver files;

    /** Null for the directory the program was started in. */
    private @Nullable String directory;

    RelativeFiles(FileResolver files) {
        this.files = files;
    }

    /** From now on relative paths begin there. */
    void beginAt(@Nullable String newDirectory) {
        directory = newDirectory;
    }

    @Nullable String directory() {
        return directory;
    }

    /** The path as the program can use it later: in Unicode, where the configuration has octets. */
    String located(String path) {
        String name = Octets.decodeUtf8(path);
        return directory == null || name.startsWith("/")
                ? name
                : Octets.decodeUtf8(directory) + "/" + name;
    }

    /** What is at a path that was {@link #located} before. */
    Kind kindAt(String path) {
        return files.kind(path);
    }

    /** Whether a path that was {@link #located} before is closed to this user. */
    boolean isDeniedAt(String path) {
        return files.read(path) instanceof Content.Unreadable(String reason)
                && reason.equals("Permission denied");
    }

    @Override
    public Kind kind(String path) {
        return files.kind(located(path));
    }

    @Override
    public Content read(String path) {
        return files.read(located(path));
    }

    @Override
    public @Nullable String address(String host) {
        return files.address(host);
    }
}
