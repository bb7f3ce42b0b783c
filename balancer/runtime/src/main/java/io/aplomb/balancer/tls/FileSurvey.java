package io.aplomb.balancer.tls;

import io.aplomb.base.Bytes;
import io.aplomb.linux.Custody;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects, as root, the files that a configuration needs on behalf of an untrusted, unprivileged process. A file that this process could have modified is not read and counts as empty, so it can neither direct root to other files nor stop it from reading the rest. Not thread-safe. */
public final class FileSurvey {

    static final ScopedValue<FileSurvey> CURRENT = ScopedValue.newInstance();

    private final Custody custody;
    private final Map<Path, Handout.Entry> found = new HashMap<>();

    private FileSurvey(Custody custody) {
        this.custody = custody;
    }

    /** Runs the action and records all files that it accesses through {@link StartupFiles}, except world-readable ones. */
    public static Handout of(Custody custody, Runnable reading) {
        FileSurvey survey = new FileSurvey(custody);
        ScopedValue.where(CURRENT, survey).run(reading);
        survey.found
                .entrySet()
                .removeIf(
                        each ->
                                !(each.getValue() instanceof Handout.Withheld)
                                        && StartupFiles.isPublic(each.getKey()));
        return new Handout(survey.found);
    }

    /** Resolves a path. If it is missing or withheld, records that and returns null. */
    private @Nullable Path real(Path path) {
        try {
            return custody.resolve(path);
        } catch (NoSuchFileException none) {
            found.put(path.toAbsolutePath(), new Handout.Missing());
        } catch (IOException refused) {
            withhold(path, refused);
        }
        return null;
    }

    private void withhold(Path path, IOException why) {
        String reason = why instanceof Custody.Breach ? why.getMessage() : why.toString();
        found.put(path.toAbsolutePath(), new Handout.Withheld(String.valueOf(reason)));
    }

    private boolean isWithheld(Path path) {
        return found.get(path.toAbsolutePath()) instanceof Handout.Withheld;
    }

    /** Tests for existence without collecting the file, since an unneeded key may lie next to a certificate. */
    boolean exists(Path path) {
        return real(path) != null || isWithheld(path);
    }

    /** Collects a file that the configuration names, so that it is passed on even if a later line is invalid. */
    boolean isReadable(Path file) {
        try {
            byte[] _ = bytes(file);
            return true;
        } catch (IOException unreadable) {
            return exists(file);
        }
    }

    boolean isDirectory(Path path) {
        Path real = real(path);
        if (real == null || !Files.isDirectory(real)) {
            return false;
        }
        var _ = names(path);
        return true;
    }

    byte[] bytes(Path file) throws IOException {
        if (found.get(file.toAbsolutePath()) instanceof Handout.File read) {
            return read.content().toArray();
        }
        Path real = real(file);
        if (isWithheld(file)) {
            return new byte[0];
        }
        if (real == null || !Files.isRegularFile(real)) {
            throw new NoSuchFileException(file.toString());
        }
        FileStamp stamp = FileStamp.of(real);
        try {
            byte[] content = Files.readAllBytes(real);
            found.put(file.toAbsolutePath(), new Handout.File(stamp, Bytes.of(content)));
            return content;
        } catch (IOException unreadable) {
            withhold(file, unreadable);
            throw unreadable;
        }
    }

    /** Lists a directory, including withheld entries so that they are not silently skipped. */
    List<Path> names(Path directory) {
        if (found.get(directory.toAbsolutePath()) instanceof Handout.Directory listed) {
            return listed.names();
        }
        Path real = real(directory);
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
            found.put(directory.toAbsolutePath(), new Handout.Directory(stamp, names));
            return names;
        } catch (IOException unreadable) {
            withhold(directory, unreadable);
            return List.of();
        }
    }

    private boolean mayBeFile(Path entry) {
        Path real = real(entry);
        return real == null ? isWithheld(entry) : Files.isRegularFile(real);
    }
}
