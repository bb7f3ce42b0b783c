package io.aplomb.balancer.tls;

import io.aplomb.base.Bytes;
import io.aplomb.host.file.NamedFiles;
import io.aplomb.linux.PathTrustCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects, as root, the files that a configuration needs on behalf of an untrusted, unprivileged
 * process. A file that this process could have modified is not read and counts as empty, so it can
 * neither direct root to other files nor stop it from reading the rest. Not thread-safe.
 */
public final class PrivilegedFileCollector {

    static final ScopedValue<PrivilegedFileCollector> CURRENT = ScopedValue.newInstance();

    private final PathTrustCheck trustCheck;
    private final Map<Path, PrivilegedFileSet.Entry> found = new HashMap<>();

    private PrivilegedFileCollector(PathTrustCheck trustCheck) {
        this.trustCheck = trustCheck;
    }

    /**
     * Runs the action and records all files that it accesses through {@link StartupFiles}, except
     * world-readable ones.
     */
    public static PrivilegedFileSet of(PathTrustCheck trustCheck, Runnable action) {
        PrivilegedFileCollector collector = new PrivilegedFileCollector(trustCheck);
        ScopedValue.where(CURRENT, collector).run(action);
        collector
                .found
                .entrySet()
                .removeIf(
                        each ->
                                !(each.getValue() instanceof PrivilegedFileSet.Withheld)
                                        && StartupFiles.isPublic(each.getKey()));
        return new PrivilegedFileSet(collector.found);
    }

    /** Resolves a path. If it is missing or withheld, records that and returns null. */
    private @Nullable Path resolve(Path path) {
        try {
            return trustCheck.resolve(path);
        } catch (NoSuchFileException missing) {
            found.put(path.toAbsolutePath(), new PrivilegedFileSet.Missing());
        } catch (IOException refused) {
            withhold(path, refused);
        }
        return null;
    }

    private void withhold(Path path, IOException cause) {
        String reason =
                cause instanceof PathTrustCheck.UntrustedPathException
                        ? cause.getMessage()
                        : cause.toString();
        found.put(path.toAbsolutePath(), new PrivilegedFileSet.Withheld(String.valueOf(reason)));
    }

    private boolean isWithheld(Path path) {
        return found.get(path.toAbsolutePath()) instanceof PrivilegedFileSet.Withheld;
    }

    /**
     * Tests for existence without collecting the file, since an unneeded key may lie next to a
     * certificate.
     */
    boolean exists(Path path) {
        return resolve(path) != null || isWithheld(path);
    }

    /**
     * Collects a file that the configuration names, so that it is passed on even if a later line is
     * invalid.
     */
    boolean isReadable(Path file) {
        try {
            byte[] _ = bytes(file);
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
        var _ = names(path);
        return true;
    }

    byte[] bytes(Path file) throws IOException {
        if (found.get(file.toAbsolutePath()) instanceof PrivilegedFileSet.File read) {
            return read.content().toArray();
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
            found.put(file.toAbsolutePath(), new PrivilegedFileSet.File(stamp, Bytes.of(content)));
            return content;
        } catch (IOException unreadable) {
            withhold(file, unreadable);
            throw unreadable;
        }
    }

    /** Lists a directory, including withheld entries so that they are not silently skipped. */
    List<Path> names(Path directory) {
        if (found.get(directory.toAbsolutePath()) instanceof PrivilegedFileSet.Directory listed) {
            return listed.names();
        }
        Path real = resolve(directory);
        if (real == null) {
            return List.of();
        }
        FileStamp stamp = FileStamp.of(real);
        try (Stream<Path> entries = Files.list(real)) {
            List<Path> names =
                    entries.map(Path::getFileName)
                            .filter(name -> mayBeFile(directory.resolve(name)))
                            .sorted()
                            .toList();
            found.put(directory.toAbsolutePath(), new PrivilegedFileSet.Directory(stamp, names));
            return names;
        } catch (IOException unreadable) {
            withhold(directory, unreadable);
            return List.of();
        }
    }

    private boolean mayBeFile(Path entry) {
        Path real = resolve(entry);
        return real == null ? isWithheld(entry) : Files.isRegularFile(real);
    }
}
