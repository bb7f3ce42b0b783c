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

/**
 * Root's reading of a configuration on behalf of a process that it does not trust. What that
 * process could have changed is not looked at: it counts as an empty file, so that it neither leads
 * root to other files nor keeps it from reading the rest. For one thread.
 */
public final class FileSurvey {

    static final ScopedValue<FileSurvey> CURRENT = ScopedValue.newInstance();

    private final Custody custody;
    private final Map<Path, Handout.Entry> found = new HashMap<>();

    private FileSurvey(Custody custody) {
        this.custody = custody;
    }

    /** Notes all that is asked of {@link StartupFiles} meanwhile, unless everybody may read it. */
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

    /** Null where it is missing or withheld, which is noted. */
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

    /** Nothing is handed out for being asked after: a key may lie beside a file that needs none. */
    boolean exists(Path path) {
        return real(path) != null || isWithheld(path);
    }

    /** Of a file that the configuration names: it is handed out even if a later line is wrong. */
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

    /** Entries that are withheld are named, so that nobody goes on without them unawares. */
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
