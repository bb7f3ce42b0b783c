package io.aplomb.doctor.hostconfig;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Where items have their texts. */
interface Items {

    /** The text that an item has now; null where it is not there. */
    @Nullable String read(Item item) throws IOException;

    /**
     * Gives it a text, persistent or at once as its kind is; doing it twice does no harm.
     *
     * @param text null to take it away
     * @throws IOException why not, for a person; then it has the text that it had
     */
    void write(Item item, @Nullable String text) throws IOException;
}
