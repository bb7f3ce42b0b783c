package io.aplomb.storage.volume.node;

import io.aplomb.storage.gluster.BrickFiles;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One comparison of the directories of a brick on this machine with those of the other bricks in
 * its set. Gluster records only the changes that pass through a client, so it does not know that an
 * administrator or {@code fsck} has removed a file from a brick. A lookup through a mount makes it
 * create the missing name, and record a pending heal. Nothing is ever deleted.
 *
 * @param clients the nodes that may have a mount of the volume
 */
record BrickComparison(Volume volume, Brick brick, ServerClient peers, List<String> clients) {
    private static final Logger LOG = LoggerFactory.getLogger(BrickComparison.class);

    /** Bounds the paths in one request. */
    private static final int BATCH = 500;

    /** The bricks are not counted at the same moment, so a busy directory seems to differ. */
    private static final int COUNTS = 3;

    /**
     * Compares all directories, and returns those in which another brick has got missing names.
     *
     * @throws IOException if a brick does not answer, or if names are missing and there is no mount
     */
    List<String> run() throws IOException {
        BrickFiles files = new BrickFiles(Path.of(brick.path()));
        List<String> restored = new ArrayList<>();
        Deque<String> left = new ArrayDeque<>(List.of("/"));
        while (!left.isEmpty()) {
            List<String> batch = new ArrayList<>();
            while (!left.isEmpty() && batch.size() < BATCH) {
                batch.add(left.removeFirst());
                left.addAll(files.paths(batch.getLast(), true));
            }
            for (Brick other : volume.definition().setOf(brick)) {
                if (!other.equals(brick)) {
                    restored.addAll(restore(files, other, batch));
                }
            }
        }
        return restored;
    }

    private List<String> restore(BrickFiles files, Brick other, List<String> directories)
            throws IOException {
        List<String> suspects = directories;
        for (int count = 0; count < COUNTS && !suspects.isEmpty(); count++) {
            suspects = smaller(files, other, suspects);
        }
        List<String> restored = new ArrayList<>();
        for (String directory : suspects) {
            List<String> paths = files.paths(directory, false);
            for (int from = 0; from < paths.size(); from += BATCH) {
                lookUp(other, directory, paths.subList(from, Math.min(from + BATCH, paths.size())));
            }
            if (smaller(files, other, List.of(directory)).isEmpty()) {
                LOG.warn(
                        "{}: the brick {} lacked entries of {}, which are being copied again",
                        volume.name(),
                        other.name(),
                        directory);
                restored.add(directory);
            }
        }
        return restored;
    }

    /** Returns the directories in which another brick has fewer names than this one. */
    private List<String> smaller(BrickFiles files, Brick other, List<String> directories)
            throws IOException {
        Map<String, Long> before = files.countNames(directories);
        Map<String, Long> theirs = peers.countNames(volume, other, directories);
        List<String> found =
                directories.stream()
                        .filter(
                                path ->
                                        theirs.getOrDefault(path, 0L)
                                                < before.getOrDefault(path, 0L))
                        .toList();
        Map<String, Long> after = files.countNames(found);
        return found.stream()
                .filter(path -> theirs.getOrDefault(path, 0L) < after.getOrDefault(path, 0L))
                .toList();
    }

    private void lookUp(Brick other, String directory, List<String> paths) throws IOException {
        for (String node : clients) {
            try {
                if (peers.lookUp(node, volume.name(), paths)) {
                    return;
                }
            } catch (IOException failed) {
                LOG.debug("{} cannot look up files: {}", node, failed.getMessage());
            }
        }
        throw new IOException(
                "the brick %s lacks entries of %s; to restore them, mount the volume on a node"
                        .formatted(other.name(), directory));
    }
}
