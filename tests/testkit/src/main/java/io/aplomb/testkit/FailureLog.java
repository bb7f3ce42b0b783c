package io.aplomb.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * JUnit listener that keeps what the tests write to {@code System.out} and {@code System.err}, and
 * prints it only when a test fails. It is active if the system property {@code aplomb.quiet} is
 * {@code true}. Thread-safe.
 *
 * <p>Classes run at the same time, so each has its own log. A thread writes to the log of the class
 * that has started it. A thread that belongs to no running class, such as one of a shared pool,
 * writes to all logs.
 */
public final class FailureLog implements TestExecutionListener {
    /** Enough for the last seconds of a cluster, and few enough to be read in a terminal. */
    static final int MAX_LINES = 200;

    private final boolean isActive;
    private final PrintStream originalOut = System.out;
    private final PrintStream originalErr = System.err;
    private final InheritableThreadLocal<String> classOfThread = new InheritableThreadLocal<>();
    private final Map<String, Deque<String>> logs = new HashMap<>();

    /** Creates the listener; JUnit's service loader calls this. */
    public FailureLog() {
        this(Boolean.getBoolean("aplomb.quiet"));
    }

    FailureLog(boolean isActive) {
        this.isActive = isActive;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (isActive) {
            System.setOut(new PrintStream(new LineSplitter(), true, UTF_8));
            System.setErr(new PrintStream(new LineSplitter(), true, UTF_8));
        }
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        String name = className(test);
        if (!name.isEmpty()) {
            classOfThread.set(name);
            logs.computeIfAbsent(name, _ -> new ArrayDeque<>());
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        String name = className(test);
        Deque<String> log = logs.getOrDefault(name, new ArrayDeque<>());
        if (result.getStatus() == TestExecutionResult.Status.FAILED && !log.isEmpty()) {
            originalOut.printf(
                    "The last output of %s before the failure of %s:%n    %s%n",
                    name, test.getDisplayName(), String.join("\n    ", log));
            log.clear();
        }
        if (test.getUniqueIdObject().getLastSegment().getValue().equals(name)) {
            logs.remove(name);
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        if (isActive) {
            System.setOut(originalOut);
            System.setErr(originalErr);
        }
    }

    private synchronized void add(String line) {
        Deque<String> own = logs.get(classOfThread.get());
        for (Deque<String> log : logs.values()) {
            if (own == null || own == log) {
                log.addLast(line);
                if (log.size() > MAX_LINES) {
                    log.removeFirst();
                }
            }
        }
    }

    /** Returns the class of a test, or an empty string for the engine, which has none. */
    private static String className(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments().stream()
                .filter(segment -> segment.getType().equals("class"))
                .map(UniqueId.Segment::getValue)
                .findFirst()
                .orElse("");
    }

    /** A stream that adds each complete line to the logs. Its PrintStream serializes the calls. */
    private final class LineSplitter extends OutputStream {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        @Override
        public void write(int value) {
            if (value == '\n') {
                add(line.toString(UTF_8));
                line.reset();
            } else {
                line.write(value);
            }
        }
    }
}
