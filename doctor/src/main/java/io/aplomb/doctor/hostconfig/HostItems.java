package io.aplomb.doctor.hostconfig;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads and writes the content of operating system items. */
interface HostItems {

    /** Returns an item's current content; null if it does not exist. */
    @Nullable String read(HostItem item) throws IOException;

    /**
     * Sets an item's content, persistently or at runtime depending on its kind. Idempotent.
     *
     * @param text null to remove the item
     * @throws IOException with a message for the operator; the item is then unchanged
     */
    void write(HostItem item, @Nullable String text) throws IOException;
}
