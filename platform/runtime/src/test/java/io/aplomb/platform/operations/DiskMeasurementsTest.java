package io.aplomb.platform.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.agent.Mounts;
import io.aplomb.platform.warning.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskMeasurementsTest {
    @Test
    void measure_withAMountThatCannotBeReached_reportsIt_andMeasuresTheOthers(@TempDir Path good)
            throws IOException {
        Path hidden = good.resolve("hidden");
        List<Mounts.Mount> mounts = List.of(mount(hidden, "7:1"), mount(good, "7:2"));
        DiskMeasurements watch = new DiskMeasurements();

        List<UnaryOperator<Warnings>> changes = watch.measure(mounts, 0);
        assertThat(changes).hasSize(3);
        Warnings raised = changes.get(1).apply(changes.getFirst().apply(Warnings.NONE));
        assertThat(raised.raised())
                .map(warning -> warning.kind() + " " + warning.subject())
                .containsExactly("disk-unmeasured " + hidden);

        Files.createDirectory(hidden);
        assertThat(watch.measure(mounts, 1).getFirst().apply(raised)).isEqualTo(Warnings.NONE);
    }

    private static Mounts.Mount mount(Path directory, String device) {
        return new Mounts.Mount(directory, "ext4", "/dev/loop", 2, 1, device, false);
    }
}
