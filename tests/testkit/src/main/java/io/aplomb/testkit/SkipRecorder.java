package io.aplomb.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * JUnit listener that records which tests were skipped and why, for the summary that {@code
 * build-tools/test-summary.sh} prints at the end of the build. Each line of the file holds a
 * reason, a tab and a test class. Thread-safe.
 */
public final class SkipRecorder implements TestExecutionListener {
    private final @Nullable Path file;
    private final Set<String> lines = new ConcurrentSkipListSet<>();

    /** Records to the file that the system property {@code aplomb.skipFile} names, if it is set. */
    public SkipRecorder() {
        String name = System.getProperty("aplomb.skipFile");
        this.file = name == null ? null : Path.of(name);
    }

    SkipRecorder(Path file) {
        this.file = file;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        record(test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            record(
                    test,
                    result.getThrowable().map(Throwable::getMessage).orElse("no reason given"));
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        if (file == null) {
            return;
        }
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void record(TestIdentifier test, String reason) {
        String type =
                test.getUniqueIdObject().getSegments().stream()
                        .filter(segment -> segment.getType().equals("class"))
                        .map(UniqueId.Segment::getValue)
                        .findFirst()
                        .orElse(test.getDisplayName());
        // JUnit puts its own description of a condition before "==>".
        String text = reason.replaceFirst("(?s)^(.* ==> |Assumption failed: )", "");
        lines.add(text.replaceAll("\\s+", " ") + '\t' + type.substring(type.lastIndexOf('.') + 1));
    }
}
