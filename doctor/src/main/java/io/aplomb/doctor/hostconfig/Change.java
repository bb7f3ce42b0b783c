package io.aplomb.doctor.hostconfig;

import io.aplomb.host.text.TextDifference;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One step from the state that is to the one that is wanted.
 *
 * @param before its text; null where it is not there
 * @param after the text that it gets; null where it is to be no more
 */
record Change(Item item, @Nullable String before, @Nullable String after) {

    private static final String NOTHING = "/dev/null";

    boolean isNone() {
        return Objects.equals(before, after);
    }

    /** As diff(1) would show it. */
    String diff() {
        return TextDifference.of(
                text(before),
                text(after),
                before == null ? NOTHING : item.label(),
                after == null ? NOTHING : item.label());
    }

    private static String text(@Nullable String text) {
        return text == null ? "" : text;
    }

    /** All of them, one after the other. */
    static String diff(List<Change> changes) {
        StringBuilder text = new StringBuilder();
        changes.forEach(change -> text.append(change.diff()));
        return text.toString();
    }
}
