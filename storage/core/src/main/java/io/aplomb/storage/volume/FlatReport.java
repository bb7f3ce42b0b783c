package io.aplomb.storage.volume;

import io.aplomb.storage.volume.BrickReport.Comparison;
import io.aplomb.storage.volume.BrickReport.Condition;
import io.aplomb.storage.volume.BrickReport.Fill;
import io.aplomb.storage.volume.BrickReport.Heals;
import io.aplomb.storage.volume.BrickReport.Space;
import io.aplomb.storage.volume.BrickReport.StaleCopies;
import java.util.List;
import java.util.Set;

/**
 * A {@link BrickReport} as it is stored, and sent to other machines.
 *
 * @param pending the pending heals, plus 1 if a comparison is due. A daemon of 1.0.0-rc3 ignores
 *     {@code comparisonDue}, and drops it when it writes the volume. It must still find that the
 *     brick may have changes.
 */
public record FlatReport(
        String brick,
        BrickState state,
        long pending,
        long sizeBytes,
        long freeBytes,
        List<String> splitFiles,
        List<String> stalledFiles,
        Set<Protection> protections,
        DiskFault diskFault,
        long healSecondsLeft,
        int inodesPercent,
        Set<String> staleBricks,
        boolean comparisonDue,
        boolean filling,
        long filledBytes) {
    /** Converts a report. */
    public static FlatReport of(BrickReport it) {
        boolean due = it.comparison() == Comparison.DUE;
        return new FlatReport(
                it.brick(),
                it.state(),
                it.heals().pending() + (due ? 1 : 0),
                it.space().sizeBytes(),
                it.space().freeBytes(),
                it.heals().splitFiles(),
                it.heals().stalledFiles(),
                it.condition().protections(),
                it.diskFault(),
                it.heals().secondsLeft(),
                it.space().inodesPercent(),
                it.stale().bricks(),
                due,
                it.fill().active(),
                it.fill().receivedBytes());
    }

    /** Returns the report. */
    public BrickReport toReport() {
        return new BrickReport(
                brick,
                new Condition(state, protections),
                new Space(sizeBytes, freeBytes, inodesPercent),
                new Heals(
                        pending - (comparisonDue ? 1 : 0),
                        splitFiles,
                        stalledFiles,
                        healSecondsLeft),
                comparisonDue ? Comparison.DUE : Comparison.NOT_DUE,
                diskFault,
                new StaleCopies(staleBricks),
                new Fill(filling, filledBytes));
    }
}
