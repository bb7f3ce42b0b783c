package io.aplomb.platform.drill.run;

import java.io.IOException;
import java.util.Optional;

/**
 * A failure or a planned move that is about to be caused.
 *
 * @param description what happens, in the imperative
 */
record Event(String description, Cause cause) {
    /** The action that causes an event. */
    interface Cause {
        /** Causes the event, and returns what went wrong before the platform could recover. */
        Optional<String> run() throws IOException, InterruptedException;
    }
}
