package io.aplomb.sites.node;

import io.aplomb.api.platform.SiteStatus;
import io.aplomb.sites.model.Pairing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The comparison of the two sites' platforms, as one of the sites knows them. Immutable.
 *
 * @param peer from the other site's last report, however old that is
 */
record StandbyReadiness(
        Pairing site, SiteReport.Readiness own, Optional<SiteReport.Readiness> peer) {
    private boolean isActive() {
        return site.step().holdsTicket();
    }

    private Optional<SiteReport.Readiness> standby() {
        return isActive() ? peer : Optional.of(own);
    }

    private String standbyName() {
        return isActive() ? site.peerName() : site.name();
    }

    /**
     * Returns the active site's version. A standby site that has restarted has only the one that it
     * has stored.
     */
    private String wanted() {
        if (isActive()) {
            return own.platform().map(SitePlatform.Report::version).orElse("");
        }
        return peer.flatMap(SiteReport.Readiness::platform)
                .map(SitePlatform.Report::version)
                .filter(version -> !version.isEmpty())
                .or(() -> own.platform().map(SitePlatform.Report::wanted))
                .orElse("");
    }

    /** Returns whether the standby site is known to lack the active site's file or releases. */
    boolean isBehind() {
        return standby().isPresent() && !wanted().isEmpty() && !wanted().equals(status().version());
    }

    /** Returns why the service would not work after a move. */
    List<String> obstacles() {
        List<String> found = new ArrayList<>();
        if (isBehind()) {
            String failure = status().failure();
            found.add(
                    "%s lacks the latest platform file or release, so it may not be able to serve the present data%s"
                            .formatted(
                                    standbyName(),
                                    failure.isEmpty() ? "" : "; it cannot apply them: " + failure));
        }
        Optional<SiteReport.Readiness> active = isActive() ? Optional.of(own) : peer;
        if (!isBehind()
                && active.flatMap(SiteReport.Readiness::platform)
                        .filter(SitePlatform.Report::unfinished)
                        .isPresent()) {
            found.add(
                    "a release or a restore has not ended at %s; if no command is running there, repeat the restore, or finish the release: aplomb apply"
                            .formatted(site.ticket().holder()));
        }
        standby().flatMap(SiteReport.Readiness::platform).stream()
                .flatMap(report -> report.obstacles().stream())
                .forEach(obstacle ->
                        found.add(
                                "%s could not serve, because %s"
                                        .formatted(standbyName(), obstacle)));
        return found;
    }

    /** Returns the {@link #obstacles}, and what else needs attention. */
    List<String> problems() {
        List<String> found = new ArrayList<>(obstacles());
        if (isActive()
                && own.platform()
                        .filter(report ->
                                !report.wanted().isEmpty()
                                        && !report.wanted().equals(report.version()))
                        .isPresent()) {
            found.add(
                    "%s has taken over without the latest platform file or release; run: aplomb apply"
                            .formatted(site.name()));
        }
        standby()
                .flatMap(SiteReport.Readiness::drill)
                .filter(drill -> !drill.passed())
                .ifPresent(drill ->
                        found.add(
                                "the last drill at %s: %s".formatted(standbyName(), drill.text())));
        return found;
    }

    SiteStatus.Standby status() {
        String drill =
                standby()
                        .flatMap(SiteReport.Readiness::drill)
                        .map(SiteReport.LastDrill::text)
                        .orElse("");
        return standby()
                .flatMap(SiteReport.Readiness::platform)
                .map(report ->
                        new SiteStatus.Standby(
                                report.version(), report.changedMs(), report.failure(), drill))
                .orElse(new SiteStatus.Standby("", 0, "", drill));
    }
}
