package io.aplomb.platform.apply;

import io.aplomb.host.time.Loop;

/**
 * The report about a call that blocks for more than {@link CommandSession#SILENT_WAIT}.
 * Thread-safe.
 */
final class Waiting implements AutoCloseable {
    private static final long REPEAT_MS = 60_000;

    private final Loop loop;

    /** Begins to count. The report runs on another thread, until this object is closed. */
    Waiting(Loop.Task report) {
        loop =
                new Loop("waiting", report, () -> REPEAT_MS)
                        .startingAfter(CommandSession.SILENT_WAIT)
                        .expectingOutages();
        loop.start();
    }

    @Override
    public void close() {
        loop.stop();
    }
}
