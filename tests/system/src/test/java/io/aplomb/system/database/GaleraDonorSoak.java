package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Engine;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the choice of the donor in a Galera cluster of three servers (scenario 33). The build does
 * not run it; see tests/soak/README.md.
 */
@RunsClusters
class GaleraDonorSoak {
    @Test
    void clone_takesTheDataFromAReplica(@TempDir Path directory) throws Exception {
        try (DatabaseLab lab = DatabaseLab.boot(directory, Launcher.built(), Engine.GALERA, 3)) {
            lab.create("create", "");
            long epoch = lab.awaitHealthy().epoch();
            List<LabMachine> replicas = lab.replicas();

            for (LabMachine joiner : replicas) {
                LabMachine donor = replicas.get(1 - replicas.indexOf(joiner));
                lab.db("clone main %1$s --confirm %1$s:/var/lib/mysql".formatted(joiner.name()));

                assertThat(lab.awaitHealthy().epoch()).isEqualTo(epoch);
                assertThat(lastTransfer(joiner))
                        .contains("(%s)(SYNCED) as donor".formatted(donor.name()));
            }
        }
    }

    private static String lastTransfer(LabMachine joiner) throws Exception {
        String request = "(%s) requested state transfer".formatted(joiner.name());
        return Files.readAllLines(DatabaseLab.log(joiner), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.contains(request))
                .toList()
                .getLast();
    }
}
