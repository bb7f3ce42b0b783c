package io.aplomb.platform.operations;

import io.aplomb.cluster.agent.Mounts;
import io.aplomb.linux.SystemError;
import io.aplomb.platform.warning.DiskForecast;
import io.aplomb.platform.warning.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The measurements of a machine's writable local file systems. Not thread-safe. */
public final class DiskMeasurements {
    private static final Set<String> DISK_TYPES =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs");

    private final Map<String, DiskForecast> forecasts = new HashMap<>();

    DiskMeasurements() {}

    /** Returns the first mount point of each. */
    public static List<String> points(List<Mounts.Mount> mounts) {
        Map<String, String> points = new LinkedHashMap<>();
        for (Mounts.Mount mount : mounts) {
            if (DISK_TYPES.contains(mount.type()) && !mount.readOnly()) {
                points.putIfAbsent(mount.device(), mount.directory().toString());
            }
        }
        return List.copyOf(points.values());
    }

    /** Measures each file system once, and returns the resulting changes of the warnings. */
    List<UnaryOperator<Warnings>> measure(List<Mounts.Mount> mounts, long nowMs) {
        List<UnaryOperator<Warnings>> changes = new ArrayList<>();
        List<String> points = points(mounts);
        for (String point : points) {
            try {
                DiskForecast forecast = forecasts.computeIfAbsent(point, _ -> new DiskForecast());
                forecast.add(nowMs, Files.getFileStore(Path.of(point)).getUsableSpace());
                changes.add(known -> known.withDisk(point, forecast));
            } catch (IOException failed) {
                changes.add(known -> known.withUnmeasuredDisk(point, SystemError.reason(failed)));
            }
        }
        forecasts.keySet().retainAll(points);
        changes.add(known -> known.withMounted(points));
        return changes;
    }
}
