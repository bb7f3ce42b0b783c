package io.aplomb.cache.varnishd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The directory of {@code -n}, in which Varnish's tools find the management port, its secret and
 * the counters. They read the files that {@code _.vsm_mgt/_.index} and {@code _.vsm_child/_.index}
 * list, whose first line names the process. Not thread-safe.
 */
final class WorkingDirectory implements AutoCloseable {
    static final String MANAGER = "_.vsm_mgt";
    static final String WORKER = "_.vsm_child";

    private static final Path BASE = Path.of("/var/lib/varnish");
    private static final String INDEX = "_.index";
    private static final int SECRET_BYTES = 256;
    private static final int LOG_BYTES = 4096;
    private static final int LOG_SECTIONS = 8;
    private static final int CLI_TAG = 3 << 24;
    private static final int END_OF_LOG = 0xFE45_4545;

    private final Path path;
    private final FileChannel lock;

    /** The open index of each part, which stays writable after the process has changed its user. */
    private final Map<String, FileChannel> indexes = new HashMap<>();

    private final List<Segment> segments = new ArrayList<>();

    private record Segment(String part, String description) {}

    private WorkingDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /**
     * Creates or takes over a directory.
     *
     * @param name absolute, or relative to {@code /var/lib/varnish}
     * @throws IOException also if a running cache has it
     */
    static WorkingDirectory open(String name) throws IOException {
        Path path = Files.createDirectories(BASE.resolve(name));
        FileChannel lock =
                FileChannel.open(
                        path.resolve("_.pid"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS);
        try {
            if (lock.tryLock() == null) {
                throw new OverlappingFileLockException();
            }
            WorkingDirectory directory = new WorkingDirectory(path, lock);
            lock.truncate(0).write(ISO_8859_1.encode(Long.toString(ProcessHandle.current().pid())));
            directory.reset(MANAGER);
            directory.reset(WORKER);
            return directory;
        } catch (IOException | OverlappingFileLockException e) {
            lock.close();
            throw new IOException(
                    e instanceof IOException
                            ? e.toString()
                            : "another cache is running in " + path + "; give this one another -n",
                    e);
        }
    }

    private void reset(String part) throws IOException {
        Path directory = path.resolve(part);
        if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
        }
        Files.deleteIfExists(directory);
        Path index =
                create(Files.createDirectory(directory).resolve(INDEX), new byte[0], "rw-r-----");
        indexes.put(
                part,
                FileChannel.open(index, StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS));
        append(
                part,
                "# " + ProcessHandle.current().pid() + " " + System.currentTimeMillis() / 1000);
    }

    private void append(String part, String line) throws IOException {
        requireNonNull(indexes.get(part)).write(ISO_8859_1.encode(line + "\n"));
    }

    /** Writes a new random secret, and returns its file. */
    Path createSecret() throws IOException {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        Path file = path.resolve("_.secret");
        Files.deleteIfExists(file);
        return create(file, secret, "rw-------");
    }

    /** Publishes the value of an option, such as {@code -T}. */
    void publishOption(String option, String value) throws IOException {
        publish(MANAGER, "Arg", option, (value + "\0").getBytes(ISO_8859_1));
    }

    /**
     * Publishes a log with a single record, for which varnishtest waits after {@code start}. The
     * head has a marker, the size of a section, the current section and the offsets of eight
     * sections. A record has its tag and length, a transaction number, and its text.
     */
    void publishLog() throws IOException {
        ByteBuffer log = ByteBuffer.allocate(LOG_BYTES).order(ByteOrder.nativeOrder());
        log.put("VSLHEAD1".getBytes(ISO_8859_1))
                .putLong(LOG_BYTES / Integer.BYTES / (LOG_SECTIONS + 1))
                .putLong(0);
        for (int i = 0; i < LOG_SECTIONS; i++) {
            log.putLong(i == 0 ? 0 : -1);
        }
        byte[] text = "Aplomb has no such log.\0".getBytes(ISO_8859_1);
        log.putInt(CLI_TAG | text.length).putInt(0).put(text);
        log.position(Math.ceilDiv(log.position(), Integer.BYTES) * Integer.BYTES);
        publish(WORKER, "Log", "Log", log.putInt(END_OF_LOG).array());
    }

    /** Adds a segment to the index of a part, and returns its file. */
    Path publish(String part, String kind, String name, byte[] content) throws IOException {
        Path file =
                create(
                        path.resolve(part).resolve("_.%s.%016x".formatted(kind, segments.size())),
                        content,
                        "rw-r-----");
        segments.add(
                new Segment(
                        part,
                        "%s 0 %d %s %s".formatted(file.getFileName(), content.length, kind, name)));
        append(part, "+ " + segments.getLast().description());
        return file;
    }

    private static Path create(Path file, byte[] content, String permissions) throws IOException {
        try (SeekableByteChannel channel =
                Files.newByteChannel(
                        file,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString(permissions)))) {
            Channels.newOutputStream(channel).write(content);
        }
        return file;
    }

    /**
     * Withdraws the segments and releases the directory. The files stay, since the process may no
     * longer be allowed to delete them.
     */
    @Override
    public void close() throws IOException {
        try (lock) {
            for (Segment segment : segments) {
                append(segment.part(), "- " + segment.description());
            }
            for (FileChannel index : indexes.values()) {
                index.close();
            }
        }
    }
}
