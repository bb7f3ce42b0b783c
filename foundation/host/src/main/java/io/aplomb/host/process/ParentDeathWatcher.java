package io.aplomb.host.process;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Exits this process when its standard input closes. This ensures that no process outlives a demo,
 * however the demo is killed.
 */
public final class ParentDeathWatcher {

    private static final int FAILED = 1;

    private ParentDeathWatcher() {}

    /** Starts watching standard input. Child processes do not inherit this. */
    public static void watch() {
        Thread.ofPlatform()
                .daemon()
                .name("parent-death-watcher")
                .start(ParentDeathWatcher::exitOnEndOfInput);
    }

    private static void exitOnEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // Treat an error as end of input.
        }
        System.exit(FAILED);
    }
}
