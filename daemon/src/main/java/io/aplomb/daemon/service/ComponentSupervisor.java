package io.aplomb.daemon.service;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.daemon.console.ConsoleErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one component in line with its file: running if the file exists, and stopped otherwise. A
 * start that fails is retried, because the cause may be an address or interface that is not there
 * yet. Thread-safe; changes are serialized.
 */
final class ComponentSupervisor {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.daemon");
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);

    /** A start can cost a second of processor time, so a lasting failure is retried seldom. */
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(60);

    private final String name;
    private final Path file;
    private final Component component;
    private final Function<Duration, Executor> timer;
    private volatile @Nullable ComponentStatus status;
    private Duration retryDelay = FIRST_RETRY;

    /** Counts the changes, so that a retry or a notice that predates the last one is ignored. */
    private long generation;

    private boolean closed;

    /**
     * @param timer returns an executor that runs a task after the delay, on a thread that may block
     */
    ComponentSupervisor(
            String name, Path file, Component component, Function<Duration, Executor> timer) {
        this.name = name;
        this.file = file;
        this.component = component;
        this.timer = timer;
        if (isConfigured()) {
            status = status(ComponentStatus.State.STARTING, "");
        }
    }

    /** A broken symbolic link counts as a file that cannot be read, and stops nothing. */
    private boolean isConfigured() {
        return !Files.notExists(file, LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the status, or empty if the component is not configured. Does not block. */
    Optional<ComponentStatus> status() {
        return Optional.ofNullable(status);
    }

    /** Reads the file, and starts, reloads or stops the component. */
    synchronized void apply() {
        retryDelay = FIRST_RETRY;
        attempt();
    }

    private void attempt() {
        if (closed) {
            return;
        }
        long attempt = ++generation;
        boolean configured = isConfigured();
        ActionOutcome outcome = change(configured);
        record(configured, outcome);
        if (configured && component.isRunning()) {
            retryDelay = FIRST_RETRY;
            var _ =
                    component
                            .ended()
                            .thenRunAsync(() -> ended(attempt), timer.apply(Duration.ZERO));
        } else if (!outcome.done()) {
            retryLater(attempt);
        }
    }

    private ActionOutcome change(boolean configured) {
        try {
            if (configured) {
                return component.apply(file.toRealPath());
            }
            component.remove();
            return new ActionOutcome(true, "");
        } catch (IOException failed) {
            return new ActionOutcome(false, ConsoleErrors.text(failed));
        } catch (RuntimeException defect) {
            LOG.error("{}: internal error", name, defect);
            return new ActionOutcome(false, defect.toString());
        }
    }

    private void record(boolean configured, ActionOutcome outcome) {
        ComponentStatus before = status;
        if (outcome.done() && configured) {
            status = status(ComponentStatus.State.RUNNING, "");
            LOG.info(
                    "{} is running with {}{}",
                    name,
                    file,
                    outcome.text().isEmpty() ? "" : "\n" + outcome.text());
        } else if (outcome.done()) {
            status = null;
            if (before != null) {
                LOG.info("{} has stopped, because {} no longer exists", name, file);
            }
        } else if (component.isRunning()) {
            status = status(ComponentStatus.State.REFUSED, outcome.text());
            LOG.error("{} keeps its previous configuration:\n{}", name, outcome.text());
        } else {
            status = status(ComponentStatus.State.FAILED, outcome.text());
            if (!status.equals(before)) {
                LOG.error("{} is not running:\n{}", name, outcome.text());
            }
        }
    }

    private ComponentStatus status(ComponentStatus.State state, String detail) {
        return new ComponentStatus(name, file.toString(), state, detail);
    }

    private synchronized void ended(long attempt) {
        if (attempt == generation) {
            record(true, new ActionOutcome(false, "it has ended unexpectedly"));
            retryLater(attempt);
        }
    }

    private void retryLater(long attempt) {
        timer.apply(retryDelay).execute(() -> retry(attempt));
        Duration doubled = retryDelay.multipliedBy(2);
        retryDelay = doubled.compareTo(LONGEST_RETRY) < 0 ? doubled : LONGEST_RETRY;
    }

    private synchronized void retry(long attempt) {
        if (attempt == generation) {
            attempt();
        }
    }

    /**
     * Ends the supervision. Only the first call has an effect.
     *
     * @param detach whether a component in another process keeps running
     */
    synchronized void close(boolean detach) {
        if (closed) {
            return;
        }
        closed = true;
        generation++;
        try {
            if (detach) {
                component.detach();
            } else {
                component.stop();
            }
        } catch (IOException | RuntimeException failed) {
            LOG.error("cannot stop {}: {}", name, failed.toString());
        }
    }
}
