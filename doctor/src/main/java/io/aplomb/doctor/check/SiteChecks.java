package io.aplomb.doctor.check;

import io.aplomb.api.platform.SiteStatus;
import java.util.List;

/** Checks that the recovery site could take over. */
public final class SiteChecks {

    private SiteChecks() {}

    /** Reports the problems of a linked site. */
    public static List<DetectedProblem> of(SiteStatus site) {
        return site.problems().isEmpty()
                ? List.of()
                : List.of(
                        DetectedProblem.of(
                                Problem.SITE_AT_RISK,
                                "name",
                                site.holder(),
                                "problem",
                                String.join("; ", site.problems())));
    }
}
