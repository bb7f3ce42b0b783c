package io.aplomb.storage.volume.node;

import io.aplomb.host.file.FileTrees;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.time.Poll;
import io.aplomb.storage.gluster.BrickSeed;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Filling;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writing of many restored files into a nearly empty volume, directly to all its bricks. A
 * mount would ask each brick ten times for each file. The files appear in the private directory
 * {@link BrickSeed#NAME}, from which the caller renames them through a mount. Only {@link
 * #sentBytes} is thread-safe.
 */
public final class VolumeSeeding {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeSeeding.class);

    /** A mount takes fewer entries in seconds. */
    private static final long MIN_ENTRIES = 200;

    /** A file that the volume has is written again through the mount, so these must be few. */
    private static final long ENTRIES_PER_PRESENT_ONE = 10;

    /** The space of an entry beyond its contents. */
    private static final long ENTRY_BYTES = 4096;

    private static final long POLL_MS = 100;

    private final VolumeStore store;
    private final ServerClient peers;
    private final SeedStream.Opener streams;
    private final String name;
    private final List<SeedStream> open = new CopyOnWriteArrayList<>();
    private volatile long sentBytes;
    private boolean placing;

    VolumeSeeding(VolumeStore store, ServerClient peers, SeedStream.Opener streams, String name) {
        this.store = store;
        this.peers = peers;
        this.streams = streams;
        this.name = name;
    }

    /** Prepares the seeding of the volume with a name. */
    public interface Factory {
        VolumeSeeding create(String name);
    }

    /** Returns the bytes that a brick has received. */
    public long sentBytes() {
        return sentBytes;
    }

    /**
     * Writes the entries of a private directory, and returns whether it has. If it has not, they
     * must be written through the mount.
     *
     * @param sizeBytes the size of the files
     * @param work a private directory on the file system of the files
     */
    public boolean attempt(Path files, long sizeBytes, Path mount, Path work)
            throws IOException, InterruptedException {
        Optional<Volume> volume =
                store.find(name).map(each -> peers.observe(each, store.node().state()::isUp));
        long entries = count(files, Long.MAX_VALUE);
        long few = entries / ENTRIES_PER_PRESENT_ONE;
        try {
            if (volume.isEmpty()
                    || entries < MIN_ENTRIES
                    || !Filling.canSeed(volume.get(), sizeBytes, entries * ENTRY_BYTES)
                    || !Files.notExists(mount.resolve(BrickSeed.NAME), LinkOption.NOFOLLOW_LINKS)
                    || count(mount, few) >= few) {
                return false;
            }
            seed(volume.get(), files, entries, work);
            LOG.info("{}: wrote {} entries directly to the bricks", name, entries);
            return true;
        } catch (IOException failed) {
            if (placing) {
                throw new IOException(
                        "the files have not reached all bricks; repeat the restore: "
                                + failed.getMessage(),
                        failed);
            }
            LOG.warn("{}: cannot write directly to the bricks: {}", name, failed.getMessage());
            sentBytes = 0;
            return false;
        }
    }

    private static long count(Path directory, long limit) throws IOException {
        try (Stream<Path> entries = Files.walk(directory)) {
            return entries.skip(1).limit(limit).count();
        } catch (UncheckedIOException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    private void seed(Volume volume, Path files, long entries, Path work)
            throws IOException, InterruptedException {
        // An arbiter has the names and the attributes, and no contents.
        Path names = work.resolve("names");
        if (volume.definition().hasArbiter()) {
            SystemPrograms.run("cp", "-a", "--attributes-only", files.toString(), names.toString());
        }
        String top = UUID.randomUUID().toString();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            try {
                List<Future<Long>> results = new ArrayList<>();
                for (Brick brick : volume.definition().bricks()) {
                    var request =
                            new SeedStream.Request(new ServerClient.BrickName(volume, brick), top);
                    SeedStream stream = streams.open(volume.node(brick), request);
                    open.add(stream);
                    results.add(threads.submit(() -> stream.send(brick.arbiter() ? names : files)));
                }
                await(volume, results);
                if (results.stream().anyMatch(each -> each.resultNow() != entries)) {
                    throw new IOException("a brick has not received all entries");
                }
                placing = true;
                await(
                        volume,
                        open.stream().map(each -> threads.submit(() -> place(each))).toList());
            } finally {
                for (SeedStream each : open) {
                    each.close();
                }
            }
        }
        FileTrees.delete(names);
    }

    private static long place(SeedStream stream) throws IOException {
        stream.place();
        return 0;
    }

    /** Waits for all servers, and fails as soon as one has failed or is lost. */
    private void await(Volume volume, List<Future<Long>> results)
            throws IOException, InterruptedException {
        Poll poll = new Poll(Poll.UNTIL_INTERRUPTED, POLL_MS);
        while (!results.stream().allMatch(each -> each.state() == Future.State.SUCCESS)) {
            for (Future<Long> each : results) {
                if (each.state() == Future.State.FAILED) {
                    throw new IOException(each.exceptionNow().toString(), each.exceptionNow());
                }
            }
            if (!volume.nodes().stream().allMatch(store.node().state()::isUp)) {
                throw new IOException("a server is lost");
            }
            sentBytes = open.stream().mapToLong(SeedStream::sentBytes).max().orElse(0);
            poll.pause();
        }
    }
}
