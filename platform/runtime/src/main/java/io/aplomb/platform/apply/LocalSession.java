package io.aplomb.platform.apply;

import io.aplomb.host.events.EventJournal;
import io.aplomb.host.time.SystemClock;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The session of this process's command, which needs no daemon. Immutable.
 *
 * @param progress receives the lines that the command prints
 */
public record LocalSession(String author, Consumer<String> progress) implements CommandSession {
    /** The variable that names the {@link #author} of a command that runs through {@code ssh}. */
    public static final String AUTHOR = "APLOMB_AUTHOR";

    private static final long POLL_MS = 200;

    /** Returns the session of the user and the computer that an environment names. */
    public static LocalSession of(Map<String, String> environment, Consumer<String> progress) {
        String own = user(environment) + "@" + EventJournal.nodeName(environment);
        return new LocalSession(environment.getOrDefault(AUTHOR, own), progress);
    }

    static String user(Map<String, String> environment) {
        return environment.getOrDefault("SUDO_USER", environment.getOrDefault("USER", "root"));
    }

    @Override
    public void report(String line) {
        progress.accept(line);
    }

    @Override
    public long nowMs() {
        return SystemClock.nowMs();
    }

    @Override
    public void pause() throws InterruptedException {
        Thread.sleep(POLL_MS); // not a Poll: the tests of apply replace this clock
    }
}
