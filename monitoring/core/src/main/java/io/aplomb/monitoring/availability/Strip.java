package io.aplomb.monitoring.availability;

import io.aplomb.monitoring.watch.Presence;
import java.util.ArrayList;
import java.util.List;

/**
 * A time as a strip of cells, each in the worst state that was measured in it: so an outage of
 * seconds is seen in a strip of a year.
 */
final class Strip {

    /** More cells than these are narrower than a pixel of the strip. */
    private static final int CELLS = 200;

    private Strip() {}

    /** Cells side by side in one state are one period. */
    static List<AvailabilityReport.Period> of(List<Stretch> pieces, long fromMs, long toMs) {
        List<AvailabilityReport.Period> periods = new ArrayList<>();
        int next = 0;
        for (int i = 0; i < CELLS; i++) {
            long begin = fromMs + (toMs - fromMs) * i / CELLS;
            long end = fromMs + (toMs - fromMs) * (i + 1) / CELLS;
            while (next < pieces.size() && pieces.get(next).toMs() <= begin) {
                next++;
            }
            Presence worst = Presence.UNKNOWN;
            for (int j = next; j < pieces.size() && pieces.get(j).fromMs() < end; j++) {
                Presence here = pieces.get(j).within(begin, end).worst();
                worst = rank(here) > rank(worst) ? here : worst;
            }
            if (!periods.isEmpty() && periods.getLast().presence() == worst) {
                begin = periods.removeLast().fromMs();
            }
            periods.add(new AvailabilityReport.Period(begin, end, worst));
        }
        return periods;
    }

    private static int rank(Presence presence) {
        return switch (presence) {
            case UNKNOWN -> 0;
            case UP -> 1;
            case PLANNED -> 2;
            case DOWN -> 3;
        };
    }
}
