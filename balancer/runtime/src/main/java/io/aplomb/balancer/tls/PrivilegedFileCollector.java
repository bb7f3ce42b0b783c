package io.aplomb.balancer.tls;

import io.aplomb.balancer.tls.PrivilegedFileSet.Entry;
import io.aplomb.balancer.tls.PrivilegedFileSet.Kind;
import io.aplomb.host.file.NamedFiles;
import io.aplomb.linux.PathTrustCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects, in a supervisor, the files that a configuration needs. A file that the data plane's
 * user could have modified is not read and counts as empty, so that user can neither direct root to
 * other files nor stop it from reading the rest. Not thread-safe.
 */
public final class PrivilegedFileCollector {
    static final ScopedValue<PrivilegedFileCollector> CURRENT = ScopedValue.newInstance();

    private final Optional<PathTrustCheck> trustCheck;
    private final Map<String, Entry> found = new HashMap<>();

    /**
     * @param trustCheck empty to read every file
     */
    public PrivilegedFileCollector(Optional<PathTrustCheck> trustCheck) {
        this.trustCheck = trustCheck;
    }

    /** Runs the action and records all files that it accesses through {@link StartupFiles}. */
    public <T> T call(Supplier<T> action) {
        return ScopedValue.where(CURRENT, this).call(action::get);
    }

    /** Returns the files recorded so far. */
    public PrivilegedFileSet files() {
        return new PrivilegedFileSet(found);
    }

    /** Excludes a path from being read. */
    public void withhold(Path path, String reason) {
        found.put(key(path), Entry.withheld(reason));
    }

    public boolean isWithheld(Path path) {
        Entry entry = found.get(key(path));
        return entry != null && entry.kind() == Kind.WITHHELD;
    }

    /** Resolves a path. If it is missing or withheld, records that and returns null. */
    private @Nullable Path resolve(Path path) {
        try {
            if (!isWithheld(path)) {
                return trustCheck.isPresent() ? trustCheck.get().resolve(path) : path.toRealPath();
            }
        } catch (NoSuchFileException missing) {
            found.put(key(path), Entry.MISSING);
        } catch (PathTrustCheck.UntrustedPathException modifiable) {
            withhold(path, String.valueOf(modifiable.getMessage()));
        } catch (IOException refused) {
            withhold(path, refused.toString());
        }
        return null;
    }

    /**
     * Tests for existence without collecting the file, since an unneeded key may lie next to a
     * certificate.
     */
    boolean exists(Path path) {
        return resolve(path) != null || (isWithheld(path) && Files.exists(path));
    }

    /**
     * Collects a file that the configuration names, so that it is passed on even if a later line is
     * invalid.
     */
    boolean isReadable(Path file) {
        try {
            bytes(file);
            return true;
        } catch (IOException unreadable) {
            return exists(file);
        }
    }

    boolean isDirectory(Path path) {
        Path real = resolve(path);
        if (real == null || !Files.isDirectory(real)) {
            return false;
        }
        names(path);
        return true;
    }

    byte[] bytes(Path file) throws IOException {
        Entry known = found.get(key(file));
        if (known != null && known.kind() == Kind.FILE) {
            return known.content().toArray();
        }
        Path real = resolve(file);
        if (isWithheld(file)) {
            return new byte[0];
        }
        if (real == null || !Files.isRegularFile(real)) {
            throw new NoSuchFileException(file.toString());
        }
        FileStamp stamp = FileStamp.of(real);
        try {
            byte[] content = NamedFiles.read(real);
            found.put(key(file), Entry.file(stamp, content));
            return content;
        } catch (IOException unreadable) {
            withhold(file, unreadable.toString());
            throw unreadable;
        }
    }

    /** Lists a directory, including withheld entries so that they are not silently skipped. */
    List<String> names(Path directory) {
        Entry known = found.get(key(directory));
        if (known != null && known.kind() == Kind.DIRECTORY) {
            return known.names();
        }
        Path real = resolve(directory);
        if (real == null) {
            return List.of();
        }
        FileStamp stamp = FileStamp.of(real);
        try (Stream<Path> entries = Files.list(real)) {
            List<String> names =
                    entries.filter(Files::isRegularFile)
                            .map(Path::getFileName)
                            .sorted()
                            .map(Path::toString)
                            .toList();
            found.put(key(directory), Entry.directory(stamp, names));
            return names;
        } catch (IOException unreadable) {
            withhold(directory, unreadable.toString());
            return List.of();
        }
    }

    private static String key(Path path) {
        return path.toAbsolutePath().toString();
    }
}
