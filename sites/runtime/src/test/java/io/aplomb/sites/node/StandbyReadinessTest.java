package io.aplomb.sites.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.sites.model.Link;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Site;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StandbyReadinessTest {
    private static final Site MAIN = new Site("main", List.of());
    private static final Site ANNEX = new Site("annex", List.of());
    private static final Pairing ACTIVE = Pairing.create(new Link("pair", true, MAIN, ANNEX), 0);
    private static final Pairing STANDBY = Pairing.create(new Link("pair", false, ANNEX, MAIN), 0);

    private static SiteReport.Readiness has(String version, String wanted, String... obstacles) {
        return new SiteReport.Readiness(
                true,
                0,
                Optional.of(
                        new SitePlatform.Report(version, false, wanted, 0, "", List.of(obstacles))),
                Optional.empty(),
                false);
    }

    @Test
    void equalVersions_areNoProblem_atEitherSite() {
        assertThat(
                        new StandbyReadiness(ACTIVE, has("2", "2"), Optional.of(has("2", "2")))
                                .problems())
                .isEmpty();
        assertThat(
                        new StandbyReadiness(STANDBY, has("2", "2"), Optional.of(has("2", "2")))
                                .problems())
                .isEmpty();
    }

    @Test
    void olderVersion_isAnObstacle_atBothSites() {
        assertThat(
                        new StandbyReadiness(ACTIVE, has("2", "2"), Optional.of(has("1", "1")))
                                .obstacles())
                .singleElement()
                .asString()
                .startsWith("annex lacks");
        assertThat(
                        new StandbyReadiness(STANDBY, has("1", "1"), Optional.of(has("2", "2")))
                                .obstacles())
                .singleElement()
                .asString()
                .startsWith("annex lacks");
    }

    @Test
    void standbySite_withoutAReport_usesTheStoredVersion() {
        assertThat(new StandbyReadiness(STANDBY, has("1", "2"), Optional.empty()).isBehind())
                .isTrue();
        assertThat(new StandbyReadiness(STANDBY, has("2", "2"), Optional.empty()).isBehind())
                .isFalse();
    }

    @Test
    void siteThatHasTakenOverWhileItWasBehind_saysSo() {
        assertThat(new StandbyReadiness(ACTIVE, has("1", "2"), Optional.empty()).problems())
                .singleElement()
                .asString()
                .contains("has taken over without the latest");
    }

    @Test
    void unfinishedRelease_atTheActiveSite_isAnObstacle() {
        SiteReport.Readiness releasing =
                new SiteReport.Readiness(
                        true,
                        0,
                        Optional.of(new SitePlatform.Report("2", true, "2", 0, "", List.of())),
                        Optional.empty(),
                        false);

        assertThat(new StandbyReadiness(STANDBY, has("2", "2"), Optional.of(releasing)).obstacles())
                .singleElement()
                .asString()
                .contains("has not ended at main");
    }

    @Test
    void obstacles_countOnlyAtTheStandbySite() {
        assertThat(
                        new StandbyReadiness(
                                        ACTIVE,
                                        has("2", "2", "here"),
                                        Optional.of(has("2", "2", "there")))
                                .obstacles())
                .containsExactly("annex could not serve, because there");
    }

    @Test
    void failedDrill_isAProblem_butKeepsNoMoveFromBeginning() {
        SiteReport.Readiness failed =
                new SiteReport.Readiness(
                        true,
                        0,
                        Optional.empty(),
                        SiteReport.LastDrill.of(STANDBY.withDrill(0, false, "failed; why")),
                        false);
        StandbyReadiness readiness = new StandbyReadiness(ACTIVE, has("", ""), Optional.of(failed));

        assertThat(readiness.problems()).singleElement().asString().endsWith("failed; why");
        assertThat(readiness.obstacles()).isEmpty();
    }
}
