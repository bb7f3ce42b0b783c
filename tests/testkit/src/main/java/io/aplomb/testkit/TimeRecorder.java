package io.aplomb.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * JUnit listener that records the duration of a module's tests, for {@code
 * build-tools/test-summary.sh}. The first line of the file holds {@code module}, the milliseconds
 * and the number of tests that ran. Each further line holds {@code class}, the milliseconds and the
 * name. Tabs separate the fields. Thread-safe.
 */
public final class TimeRecorder implements TestExecutionListener {
    private final @Nullable Path file;
    private final long beganNs = System.nanoTime();
    private final Map<TestIdentifier, Long> startsNs = new HashMap<>();
    private final Map<String, Long> durationsMs = new TreeMap<>();
    private int tests;

    /** Records to the file that the system property {@code aplomb.timeFile} names, if it is set. */
    public TimeRecorder() {
        String name = System.getProperty("aplomb.timeFile");
        this.file = name == null ? null : Path.of(name);
    }

    TimeRecorder(Path file) {
        this.file = file;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        startsNs.put(test, System.nanoTime());
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Long startNs = startsNs.remove(test);
        if (test.isTest() && result.getStatus() != TestExecutionResult.Status.ABORTED) {
            tests++;
        }
        if (startNs != null && test.getSource().orElse(null) instanceof ClassSource type) {
            durationsMs.put(type.getClassName(), millisecondsSince(startNs));
        }
    }

    @Override
    public synchronized void testPlanExecutionFinished(TestPlan plan) {
        if (file == null || tests == 0) {
            return;
        }
        StringBuilder text = new StringBuilder();
        text.append("module\t%d\t%d\n".formatted(millisecondsSince(beganNs), tests));
        durationsMs.forEach((name, ms) -> text.append("class\t%d\t%s\n".formatted(ms, name)));
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long millisecondsSince(long startNs) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }
}
