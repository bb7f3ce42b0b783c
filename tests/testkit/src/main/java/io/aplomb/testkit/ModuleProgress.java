package io.aplomb.testkit;

import static java.nio.file.StandardOpenOption.APPEND;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * JUnit listener that prints one line when a JVM has run its tests, so that a build without Maven's
 * log shows its progress. The system property {@code aplomb.module} names the module; without it,
 * the listener prints nothing. Thread-safe.
 *
 * <p>It also appends each failure to the file that {@code aplomb.failureFile} names, if that is
 * set. The exit code of {@code build-tools/run-tests.sh} therefore does not depend on Surefire's
 * reports alone, which can be incomplete.
 */
public final class ModuleProgress implements LauncherSessionListener, TestExecutionListener {
    private final long beganNs = System.nanoTime();
    private final AtomicInteger tests = new AtomicInteger();

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        session.getLauncher().registerTestExecutionListeners(this);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest() && result.getStatus() != TestExecutionResult.Status.ABORTED) {
            tests.incrementAndGet();
        }
        String file = System.getProperty("aplomb.failureFile");
        if (file != null && result.getStatus() == TestExecutionResult.Status.FAILED) {
            try {
                Files.writeString(Path.of(file), test.getUniqueId() + "\n", APPEND);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        String module = System.getProperty("aplomb.module");
        if (module != null && tests.get() > 0) {
            long seconds = Duration.ofNanos(System.nanoTime() - beganNs).toSeconds();
            System.out.printf("%-26s %5d tests in %3d s%n", module, tests.get(), seconds);
        }
    }
}
