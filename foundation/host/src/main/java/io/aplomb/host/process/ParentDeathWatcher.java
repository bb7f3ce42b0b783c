package io.aplomb.host.process;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/**
 * Exits this process when its standard input closes, if the parent requested that. This ensures
 * that no process outlives a demo, however the demo is killed.
 */
public final class ParentDeathWatcher {

    /** Environment variable that makes a process exit when its standard input closes. */
    public static final String VARIABLE = "APLOMB_TETHER";

    private static final int FAILED = 1;

    private ParentDeathWatcher() {}

    /** Starts watching standard input if {@code DemoCommands.TETHER} is set. */
    public static void watch(Map<String, String> environment) {
        if (environment.containsKey(VARIABLE)) {
            watch();
        }
    }

    /** Starts watching standard input. Child processes do not inherit this. */
    public static void watch() {
        Thread _ =
                Thread.ofPlatform()
                        .daemon()
                        .name("tether")
                        .start(ParentDeathWatcher::exitOnEndOfInput);
    }

    private static void exitOnEndOfInput() {
        try {
            var _ = System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // Treat an error as end of input.
        }
        System.exit(FAILED);
    }
}
