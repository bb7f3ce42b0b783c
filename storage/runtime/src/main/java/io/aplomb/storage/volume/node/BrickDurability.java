package io.aplomb.storage.volume.node;

import io.aplomb.linux.RunningProcess;
import io.aplomb.storage.gluster.DurableNames;
import io.aplomb.storage.gluster.LocalBrick;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link DurableNames} of this machine's bricks. They are examined after each start of a brick,
 * which may have a new disk. Only {@link #problems} is thread-safe.
 */
final class BrickDurability {
    private static final Logger LOG = LoggerFactory.getLogger(BrickDurability.class);

    private final Map<LocalBrick, Integer> examinedProcesses = new HashMap<>();
    private final Map<LocalBrick, String> obstacles = new ConcurrentHashMap<>();

    /** Blocks while it changes the directories of a brick for the first time. */
    void check(LocalBrick local) throws InterruptedException {
        Optional<Integer> pid = local.process().map(RunningProcess::pid);
        Path root = Path.of(local.brick().path());
        if (pid.isEmpty() || pid.get().equals(examinedProcesses.get(local))) {
            return;
        }
        try {
            if (!local.examine().isOnline()) {
                return;
            }
            DurableNames.obstacle(root)
                    .ifPresentOrElse(
                            text -> obstacles.put(local, text), () -> obstacles.remove(local));
            DurableNames.ensure(root);
        } catch (IOException failed) {
            LOG.warn("a power failure can undo a rename in {}: {}", root, failed.getMessage());
        }
        examinedProcesses.put(local, pid.get());
    }

    List<String> problems() {
        return List.copyOf(obstacles.values());
    }
}
