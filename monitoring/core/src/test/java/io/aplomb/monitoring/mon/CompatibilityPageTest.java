package io.aplomb.monitoring.mon;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.GoldenFiles;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class CompatibilityPageTest {

    @Test
    void page_committed_isTheOneOfTheTable() throws IOException {
        Path page = ProjectDirectory.root().resolve("docs/reference/compatibility-mon.md");
        String generated = CompatibilityPage.render();
        if (GoldenFiles.isRecording()) {
            Files.writeString(page, generated);
        }
        assertThat(page)
                .as("run this test with APLOMB_GOLDEN_RECORD=true in the environment")
                .hasContent(generated);
    }
}
