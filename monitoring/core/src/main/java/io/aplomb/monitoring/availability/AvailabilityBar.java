package io.aplomb.monitoring.availability;

import io.aplomb.monitoring.watch.AvailabilityState;
import java.util.ArrayList;
import java.util.List;

/**
 * Builder of the status bar for a time range. Each cell shows its worst state, so that an outage of
 * seconds is visible on the scale of a year.
 */
final class AvailabilityBar {

    /** Number of cells. More would be narrower than a pixel. */
    private static final int CELLS = 200;

    private AvailabilityBar() {}

    /** Returns the periods, merging adjacent cells with the same state. */
    static List<AvailabilityReport.Period> of(
            List<AvailabilitySegment> segments, long fromMs, long toMs) {
        List<AvailabilityReport.Period> periods = new ArrayList<>();
        int next = 0;
        for (int i = 0; i < CELLS; i++) {
            long start = fromMs + (toMs - fromMs) * i / CELLS;
            long end = fromMs + (toMs - fromMs) * (i + 1) / CELLS;
            while (next < segments.size() && segments.get(next).toMs() <= start) {
                next++;
            }
            AvailabilityState worst = AvailabilityState.UNKNOWN;
            for (int j = next; j < segments.size() && segments.get(j).fromMs() < end; j++) {
                AvailabilityState here = segments.get(j).within(start, end).worst();
                worst = rank(here) > rank(worst) ? here : worst;
            }
            if (!periods.isEmpty() && periods.getLast().presence() == worst) {
                start = periods.removeLast().fromMs();
            }
            periods.add(new AvailabilityReport.Period(start, end, worst));
        }
        return periods;
    }

    private static int rank(AvailabilityState presence) {
        return switch (presence) {
            case UNKNOWN -> 0;
            case UP -> 1;
            case PLANNED -> 2;
            case DOWN -> 3;
        };
    }
}
