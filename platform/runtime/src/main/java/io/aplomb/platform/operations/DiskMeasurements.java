package io.aplomb.platform.operations;

import io.aplomb.cluster.agent.Mounts;
import io.aplomb.linux.SystemError;
import io.aplomb.platform.warning.DiskForecast;
import io.aplomb.platform.warning.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The measurements of a machine's writable local file systems. Not thread-safe. */
final class DiskMeasurements {
    private static final Set<String> DISK_TYPES =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs");

    private final Map<String, DiskForecast> forecasts = new HashMap<>();

    /** Measures each file system once, and returns the resulting changes of the warnings. */
    List<UnaryOperator<Warnings>> measure(List<Mounts.Mount> mounts, long nowMs) {
        List<UnaryOperator<Warnings>> changes = new ArrayList<>();
        Map<String, String> points = new HashMap<>();
        for (Mounts.Mount mount : mounts) {
            String point = mount.directory().toString();
            if (!DISK_TYPES.contains(mount.type())
                    || mount.readOnly()
                    || points.putIfAbsent(mount.device(), point) != null) {
                continue;
            }
            try {
                DiskForecast forecast = forecasts.computeIfAbsent(point, _ -> new DiskForecast());
                forecast.add(nowMs, Files.getFileStore(mount.directory()).getUsableSpace());
                changes.add(known -> known.withDisk(point, forecast));
            } catch (IOException failed) {
                changes.add(known -> known.withUnmeasuredDisk(point, SystemError.reason(failed)));
            }
        }
        forecasts.keySet().retainAll(points.values());
        changes.add(known -> known.withMounted(points.values()));
        return changes;
    }
}
