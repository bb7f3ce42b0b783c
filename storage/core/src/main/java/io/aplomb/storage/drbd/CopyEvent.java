package io.aplomb.storage.drbd;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A change in the condition of a DRBD volume, which becomes an alert. Immutable. */
public record CopyEvent(Kind kind, String node, String text) {
    /** The kinds of change. */
    public enum Kind {
        COPY_OUTDATED,
        COPY_CURRENT,
        COPY_FORCED,
        COPY_NO_DISK,
        SPLIT_BRAIN,
        RESYNC_STALLED;

        /** Returns the keyword in alerts. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the events that lead from one committed state to the next. */
    public static List<CopyEvent> between(DrbdVolume before, DrbdVolume after) {
        List<CopyEvent> events = new ArrayList<>();
        for (String node : after.nodes()) {
            for (Kind kind : Kind.values()) {
                if (holds(kind, after, node) && !holds(kind, before, node)) {
                    events.add(new CopyEvent(kind, node, after.copy(node).label()));
                }
            }
        }
        return events;
    }

    private static boolean holds(Kind kind, DrbdVolume volume, String node) {
        DeviceState device = volume.state(node);
        boolean isTarget = volume.isOutdated(node);
        return switch (kind) {
            case COPY_OUTDATED -> isTarget;
            case COPY_CURRENT -> !isTarget && !(volume.forced() && volume.owner().equals(node));
            case COPY_FORCED -> volume.forced() && volume.owner().equals(node);
            case COPY_NO_DISK ->
                    device.role() != DeviceState.Role.DOWN
                            && device.disk() == DeviceState.Disk.NONE;
            // Both nodes report these two, and one alert is enough.
            case SPLIT_BRAIN -> !volume.owner().equals(node) && volume.isSplit();
            case RESYNC_STALLED ->
                    isTarget
                            && volume.reports().values().stream()
                                    .anyMatch(each -> each.progress().stalled());
        };
    }
}
