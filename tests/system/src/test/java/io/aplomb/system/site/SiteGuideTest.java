package io.aplomb.system.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.SiteStatus.SiteStep;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ConsoleSession;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of docs/guides/sites-cluster.md, and then cuts the link between the sites. */
@RunsClusters
@Order(6)
class SiteGuideTest {

    @Test
    void examples_workAsDocumented(@TempDir Path directory) throws Exception {
        for (String tool : List.of("rsync", "psql", "nsupdate", "dig", "knotd")) {
            RequiredTool.path(tool);
        }
        List<String> names = List.of("srv1", "srv2", "dr-app", "dr-bdd", "ns");
        try (ClusterLab lab =
                ClusterLab.boot(directory, Launcher.built(), names, List.of("192.168.1."))) {
            Path script =
                    ProjectDirectory.root()
                            .resolve(
                                    "lab/core/src/main/resources/io/aplomb/lab/topology/two-sites/name-server.sh");
            lab.machine("ns").start("sh", script.toString());
            for (LabMachine each : lab.machines().subList(0, 4)) {
                each.setVariable("PGPASSWORD", "progres");
                each.runChecked(
                        "sh", "-c", "printf YSBrZXkgb2YgdGhpcyBsYWIgYWxvbmU= >/etc/update.key");
            }
            lab.startDaemons(lab.machines().subList(0, 4));
            lab.form("mesrs", lab.machines().subList(0, 2));
            lab.form("cerist", lab.machines().subList(2, 4));
            SiteLab.createDatabase(lab, "postgresql", "srv1,srv2", "");
            ConsoleSession.run(lab, "docs/guides/sites-cluster.md");
            cutAndTakeOver(lab);
        }
    }

    /** The administrator wrongly confirms that the active site, which is cerist, is off. */
    private static void cutAndTakeOver(ClusterLab lab) throws Exception {
        SiteLab sites = new SiteLab(lab, "postgresql");
        sites.awaitHealthy("dr-app");
        for (LabMachine main : lab.machines().subList(0, 2)) {
            for (LabMachine recovery : lab.machines().subList(2, 4)) {
                lab.loseFrames(main, recovery);
                lab.loseFrames(recovery, main);
            }
        }
        sites.await("srv1", "15 s of silence", it -> it.silentMs() >= 15_000);
        assertThat(sites.status("srv1").step()).isEqualTo(SiteStep.STANDBY);
        lab.machine("dr-app").runChecked("sh", "-c", "echo late >/srv/documents/late");

        sites.run("srv1", "site failover --confirm off:cerist");
        lab.heal();

        sites.await(
                "dr-app",
                "the report of two writers",
                it ->
                        it.step() == SiteStep.STANDBY
                                && it.problems().toString().contains("/diverged/"));
        assertThat(
                        lab.machine("dr-app")
                                .runChecked(
                                        "sh",
                                        "-c",
                                        "cd /srv/documents; test ! -e late && find .aplomb-mirror/diverged -type f"))
                .contains("/late");
    }
}
