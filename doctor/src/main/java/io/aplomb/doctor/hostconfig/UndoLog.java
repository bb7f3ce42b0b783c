package io.aplomb.doctor.hostconfig;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import io.aplomb.host.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Undo records for {@code aplomb system apply}: one file per run, written before the first change.
 * An interrupted run is merged with the next one.
 */
final class UndoLog {
    /** The number of runs that can be undone; older records are deleted. */
    private static final int KEPT = 20;

    private static final String SUFFIX = ".json";
    private static final Gson GSON =
            new GsonBuilder().serializeNulls().disableHtmlEscaping().setPrettyPrinting().create();

    private final Path directory;

    UndoLog(Path directory) {
        this.directory = directory;
    }

    /**
     * The record of one run.
     *
     * @param done whether the run completed
     */
    record Entry(int number, boolean done, String at, List<HostChange> changes) {
        Entry {
            changes = List.copyOf(changes);
        }

        Entry with(List<HostChange> others) {
            return new Entry(number, done, at, others);
        }

        Entry finished() {
            return new Entry(number, true, at, changes);
        }
    }

    /** Records the changes that are about to be made. */
    Entry begin(List<HostChange> changes, String at) throws IOException {
        Optional<Entry> last = last();
        Entry entry =
                last.isPresent() && !last.get().done()
                        ? new Entry(
                                last.get().number(),
                                false,
                                at,
                                merged(last.get().changes(), changes))
                        : new Entry(last.map(Entry::number).orElse(0) + 1, false, at, changes);
        write(entry);
        for (int old = entry.number() - KEPT; old > 0 && Files.exists(file(old)); old--) {
            AtomicFile.delete(file(old));
        }
        return entry;
    }

    /** Merges two runs, keeping each item's content from before the first and after the second. */
    private static List<HostChange> merged(List<HostChange> first, List<HostChange> second) {
        Map<HostItem, HostChange> all = new LinkedHashMap<>();
        first.forEach(change -> all.put(change.item(), change));
        for (HostChange change : second) {
            HostChange before = all.get(change.item());
            all.put(
                    change.item(),
                    before == null
                            ? change
                            : new HostChange(change.item(), before.before(), change.after()));
        }
        return new ArrayList<>(all.values());
    }

    void write(Entry entry) throws IOException {
        AtomicFile.writeSecret(
                file(entry.number()), GSON.toJson(entry).getBytes(StandardCharsets.UTF_8));
    }

    void remove(Entry entry) throws IOException {
        AtomicFile.delete(file(entry.number()));
    }

    /** Returns the latest run that has not been undone. */
    Optional<Entry> last() throws IOException {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        Optional<Path> newest;
        try (Stream<Path> files = Files.list(directory)) {
            newest =
                    files.filter(file -> name(file).matches("\\d{1,9}\\" + SUFFIX))
                            .max(Comparator.comparingInt(UndoLog::number));
        }
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(GSON.fromJson(Files.readString(newest.get()), Entry.class));
        } catch (JsonParseException damaged) {
            throw new IOException(newest.get() + " is damaged: " + damaged.getMessage(), damaged);
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static int number(Path file) {
        return Integer.parseInt(name(file).replace(SUFFIX, ""));
    }

    private Path file(int number) {
        return directory.resolve(number + SUFFIX);
    }
}
