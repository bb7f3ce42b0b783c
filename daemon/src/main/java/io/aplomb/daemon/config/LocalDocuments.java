package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.DocumentName;
import io.aplomb.console.backend.Platform.Version;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configuration documents of this machine's running processes. A file lock serializes all
 * operations across processes.
 */
final class LocalDocuments implements MachineDocuments {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.documents");

    /** Shared by all instances, because a file lock is held by the whole process. */
    private static final ReentrantLock PROCESS_LOCK = new ReentrantLock();

    private final String name;
    private final Path directory;
    private final Supplier<List<ConfiguredProcess>> processes;
    private final Executor delayedExecutor;
    private final InstantSource clock;

    /**
     * @param name the machine's name
     * @param directory the history directory; created if missing
     * @param processes finds the running processes
     * @param delayedExecutor runs its tasks after {@link FileDocument#TIME_TO_CONFIRM}
     */
    LocalDocuments(
            String name,
            Path directory,
            Supplier<List<ConfiguredProcess>> processes,
            Executor delayedExecutor,
            InstantSource clock) {
        this.name = name;
        this.directory = directory;
        this.processes = processes;
        this.delayedExecutor = delayedExecutor;
        this.clock = clock;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<Document> documents() throws IOException {
        return withLock(
                all -> {
                    List<Document> documents = new ArrayList<>();
                    for (Map.Entry<String, FileDocument> each : all.entrySet()) {
                        documents.add(
                                new Document(
                                        new DocumentName(name, each.getKey()),
                                        each.getValue().language(),
                                        each.getValue().current()));
                    }
                    return documents;
                });
    }

    @Override
    public List<Version> versions(String document) throws IOException {
        return withLock(all -> find(all, document).versions());
    }

    @Override
    public String text(String document, Optional<Integer> version) throws IOException {
        return withLock(all -> find(all, document).text(version));
    }

    @Override
    public ActionOutcome check(String document, String text) throws IOException {
        return withLock(all -> find(all, document).check(text));
    }

    @Override
    public PrepareResult begin(String document, ConfigChange change) throws IOException {
        PrepareResult result = withLock(all -> find(all, document).begin(change));
        if (result.pending()) {
            delayedExecutor.execute(() -> expirePending(document));
        }
        return result;
    }

    /**
     * Rolls back a change whose initiator never finished it; any access to the document does so.
     */
    private void expirePending(String document) {
        try {
            Version _ = withLock(all -> find(all, document).current());
        } catch (IOException gone) {
            LOG.warn(
                    "cannot determine whether the last change was confirmed: {}",
                    gone.getMessage());
        }
    }

    @Override
    public ActionOutcome end(String document, String change, boolean keep) throws IOException {
        return withLock(all -> find(all, document).end(change, keep));
    }

    private FileDocument find(Map<String, FileDocument> all, String document) throws IOException {
        FileDocument found = all.get(document);
        if (found == null) {
            throw new IOException(
                    all.isEmpty()
                            ? "nothing runs on %s that has a configuration".formatted(name)
                            : "no process on %s runs with '%s'; there are: %s"
                                    .formatted(name, document, String.join(", ", all.keySet())));
        }
        return found;
    }

    private interface Work<T> {
        T run(Map<String, FileDocument> all) throws IOException;
    }

    private <T> T withLock(Work<T> work) throws IOException {
        PROCESS_LOCK.lock();
        try {
            LocalDisk disk = new LocalDisk();
            Histories histories = new Histories(directory, disk, clock);
            try (FileChannel file =
                            FileChannel.open(
                                    directory.resolve("lock"),
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.WRITE);
                    FileLock _ = file.lock()) {
                return work.run(all(histories, disk));
            }
        } finally {
            PROCESS_LOCK.unlock();
        }
    }

    private Map<String, FileDocument> all(Histories histories, AtomicFileOperations disk)
            throws IOException {
        Map<Path, List<ConfiguredProcess>> byFile = new LinkedHashMap<>();
        for (ConfiguredProcess process : processes.get()) {
            for (Path file : process.files()) {
                byFile.computeIfAbsent(file.normalize(), _ -> new ArrayList<>()).add(process);
            }
        }
        Map<String, FileDocument> all = new LinkedHashMap<>();
        for (Map.Entry<String, Path> each : DocumentNames.of(byFile.keySet()).entrySet()) {
            Path file = each.getValue();
            List<ConfiguredProcess> users = byFile.getOrDefault(file, List.of());
            all.put(
                    each.getKey(),
                    new FileDocument(
                            file,
                            users.getFirst().language(),
                            users.stream().map(ConfiguredProcess::process).toList(),
                            histories.of(file),
                            disk,
                            clock));
        }
        return all;
    }
}
