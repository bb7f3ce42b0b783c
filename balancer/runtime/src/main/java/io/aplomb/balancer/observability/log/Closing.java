package io.aplomb.balancer.observability.log;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Closes resources whose failure to close does not matter. */
final class Closing {

    private Closing() {}

    static void quietly(@Nullable Closeable resource) {
        if (resource == null) {
            return;
        }
        try {
            resource.close();
        } catch (IOException e) {
            // The resource is being discarded anyway.
        }
    }
}
