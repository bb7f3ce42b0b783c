package io.aplomb.balancer.engine;

import io.aplomb.testkit.Polling;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.ResourceLeakDetector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;

/**
 * Detector of buffers and sockets that this process acquires after its creation and does not
 * release.
 */
final class LeakWatch implements AutoCloseable {
    private static final String MARKER = "marker of the leak watch";

    private final ResourceLeakDetector.Level previousLevel = ResourceLeakDetector.getLevel();
    private final Logger log = Logger.getLogger(ResourceLeakDetector.class.getName());
    private final List<String> reports = new CopyOnWriteArrayList<>();
    private final Set<String> initialDescriptors;

    LeakWatch() throws Exception {
        // Otherwise the markers would be printed as leaks.
        log.setUseParentHandlers(false);
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        ByteBufUtil.setLeakListener((_, records) -> reports.add(records));
        // Discard the leaks of earlier tests.
        leakedBuffers();
        reports.clear();
        initialDescriptors = descriptors();
    }

    /**
     * Returns the last access of each leaked buffer. Netty reports leaks on an allocation after a
     * garbage collection. One deliberately leaked buffer shows that reporting has started, and a
     * second that it has finished.
     */
    List<String> leakedBuffers() throws Exception {
        for (int round = 0; round < 2; round++) {
            String marker = MARKER + System.nanoTime();
            ByteBufAllocator.DEFAULT.directBuffer(1).touch(marker);
            Polling.await(
                    "a lost buffer is reported",
                    () -> {
                        System.gc();
                        ByteBufAllocator.DEFAULT.directBuffer(1).release();
                        return reports.stream().anyMatch(report -> report.contains(marker));
                    },
                    () -> "leak detection is off");
        }
        return reports.stream().filter(report -> !report.contains(MARKER)).toList();
    }

    /** Returns the sockets that are open now but were not at the start. */
    Set<String> newSockets() throws IOException {
        Set<String> open = descriptors();
        open.removeAll(initialDescriptors);
        open.removeIf(target -> !target.startsWith("socket:"));
        return open;
    }

    private static Set<String> descriptors() throws IOException {
        Set<String> targets = new HashSet<>();
        try (var links = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path link : links) {
                try {
                    targets.add(Files.readSymbolicLink(link).toString());
                } catch (NoSuchFileException _) {
                    // Closed in the meantime.
                }
            }
        }
        return targets;
    }

    @Override
    public void close() {
        log.setUseParentHandlers(true);
        ByteBufUtil.setLeakListener(null);
        ResourceLeakDetector.setLevel(previousLevel);
    }
}
