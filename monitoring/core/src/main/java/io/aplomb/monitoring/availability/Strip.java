package io.aplomb.monitoring.availability;

import io.aplomb.monitoring.watch.Presence;
import java.util.ArrayList;
import java.util.List;

/** Builder of the status bar for a time range. Each cell shows its worst state, so that an outage of seconds is visible on the scale of a year. */
final class Strip {

    /** Number of cells. More would be narrower than a pixel. */
    private static final int CELLS = 200;

    private Strip() {}

    /** Returns the periods, merging adjacent cells with the same state. */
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
