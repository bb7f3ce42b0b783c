package io.aplomb.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class SkipRecorderTest {
    @Test
    void skippedAndAbortedTests_areRecordedWithTheirReasons(@TempDir Path directory) {
        Path file = directory.resolve("skipped/module.tsv");
        LauncherConfig config =
                LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build();

        LauncherFactory.create(config)
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(Sample.class))
                                .enableImplicitConfigurationParameters(false)
                                .build(),
                        new SkipRecorder(file),
                        new TimeRecorder(file.resolveSibling("times.tsv")));

        assertThat(file)
                .hasContent(
                        "no such file\tSkipRecorderTest$Sample\nturned off\tSkipRecorderTest$Sample");
        assertThat(file.resolveSibling("times.tsv"))
                .content()
                .matches("module\t\\d+\t1\nclass\t\\d+\t.*Sample\n");
    }

    /** Input of the test above. Surefire does not run nested classes by itself. */
    static class Sample {
        @Test
        void passes() {}

        @Test
        void aborts() {
            assumeTrue(false, "no such file");
        }

        @Test
        @EnabledIfSystemProperty(
                named = "aplomb.unset",
                matches = "x",
                disabledReason = "turned off")
        void isSkipped() {}
    }
}
