package io.aplomb.system.storage;

import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ConsoleSession;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of docs/guides/mirrors.md. */
@RunsClusters
class MirrorGuideTest {

    @Test
    void examples_workAsDocumented(@TempDir Path directory) throws Exception {
        RequiredTool.path("rsync");
        try (ClusterLab lab =
                ClusterLab.boot(
                        directory,
                        Launcher.built(),
                        List.of("master", "slave", "third"),
                        List.of("192.168.1."))) {
            lab.form("files");
            ConsoleSession.run(lab, "docs/guides/mirrors.md");
        }
    }
}
