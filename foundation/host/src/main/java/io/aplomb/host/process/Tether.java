package io.aplomb.host.process;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/**
 * Ends this process when its input ends, if whoever started it asked for that: so nothing of a
 * demonstration outlives it, whatever kills it.
 */
public final class Tether {

    /** Environment variable that makes a process exit when its standard input closes. */
    public static final String VARIABLE = "APLOMB_TETHER";

    private static final int FAILED = 1;

    private Tether() {}

    /** Watches the input from now on, where {@link #VARIABLE} is set. */
    public static void watch(Map<String, String> environment) {
        if (environment.containsKey(VARIABLE)) {
            watch();
        }
    }

    /** Watches the input from now on. What this process starts does not inherit that. */
    public static void watch() {
        Thread _ = Thread.ofPlatform().daemon().name("tether").start(Tether::endWithInput);
    }

    private static void endWithInput() {
        try {
            var _ = System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // As good as its end.
        }
        System.exit(FAILED);
    }
}
