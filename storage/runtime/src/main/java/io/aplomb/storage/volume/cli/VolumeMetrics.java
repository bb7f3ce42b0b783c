package io.aplomb.storage.volume.cli;

import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.api.platform.VolumeStatus.BrickStatus;
import io.aplomb.api.platform.VolumeStatus.CopyState;
import io.aplomb.host.metrics.PrometheusWriter;
import java.util.List;

/** The Prometheus metrics of volumes. */
public final class VolumeMetrics {
    private static final String PREFIX = "aplomb_volume_";
    private static final List<CopyState> SERVING =
            List.of(CopyState.ONLINE, CopyState.PRIMARY, CopyState.SECONDARY);

    private VolumeMetrics() {}

    /** Returns the page, in the text format. */
    public static String page(List<VolumeStatus> volumes) {
        PrometheusWriter page = new PrometheusWriter();
        var state = page.gauge(PREFIX + "state", "The state of the volume, in a label.");
        var problems = page.gauge(PREFIX + "problems", "The number of faults and unsafe settings.");
        var online = page.gauge(PREFIX + "brick_online", "Whether the brick serves.");
        var pending =
                page.gauge(
                        PREFIX + "brick_pending_heals",
                        "The files with changes that another brick lacks.");
        var size = page.gauge(PREFIX + "brick_size_bytes", "The size of the brick's file system.");
        var free = page.gauge(PREFIX + "brick_free_bytes", "The free space on it.");
        var remaining =
                page.gauge(
                        PREFIX + "resync_remaining_bytes",
                        "The amount that a resynchronization has yet to copy.");
        var rate = page.gauge(PREFIX + "resync_bytes_per_second", "Its speed.");
        for (VolumeStatus volume : volumes) {
            VolumeStatus.Resync resync = volume.resync();
            if (resync != null) {
                remaining.add((double) resync.remainingBytes(), List.of("volume", volume.name()));
                rate.add((double) resync.bytesPerSecond(), List.of("volume", volume.name()));
            }
            state.add(1, List.of("volume", volume.name(), "state", volume.state().toString()));
            problems.add(volume.problems().size(), List.of("volume", volume.name()));
            for (BrickStatus brick : volume.bricks()) {
                List<String> labels =
                        List.of(
                                "volume",
                                volume.name(),
                                "node",
                                brick.node(),
                                "path",
                                brick.path());
                online.add(SERVING.contains(brick.state()) ? 1 : 0, labels);
                if (brick.sizeBytes() > 0) {
                    pending.add((double) brick.pendingHeals(), labels);
                    size.add((double) brick.sizeBytes(), labels);
                    free.add((double) brick.freeBytes(), labels);
                }
            }
        }
        return page.text();
    }
}
