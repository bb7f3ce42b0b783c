package io.aplomb.doctor.check;

import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.api.platform.VolumeStatus.VolumeProblem;
import java.util.ArrayList;
import java.util.List;

/** Checks that each replicated volume serves its files, and would survive the loss of a server. */
public final class VolumeChecks {
    private VolumeChecks() {}

    /** Reports the faults and the unsafe settings of the volumes. */
    public static List<DetectedProblem> of(List<VolumeStatus> volumes) {
        List<DetectedProblem> found = new ArrayList<>();
        for (VolumeStatus volume : volumes) {
            for (VolumeProblem each : volume.problems()) {
                found.add(
                        DetectedProblem.of(
                                each.severe() ? Problem.VOLUME_FAILING : Problem.VOLUME_AT_RISK,
                                "name",
                                volume.name(),
                                "problem",
                                each.text(),
                                "advice",
                                each.advice()));
            }
        }
        return found;
    }
}
