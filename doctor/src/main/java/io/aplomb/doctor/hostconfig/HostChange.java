package io.aplomb.doctor.hostconfig;

import io.aplomb.host.text.TextDifference;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The change of one item from its current to its desired content.
 *
 * @param before the current content; null if the item does not exist
 * @param after the new content; null to remove the item
 */
record HostChange(HostItem item, @Nullable String before, @Nullable String after) {

    private static final String DEV_NULL = "/dev/null";

    boolean isNoOp() {
        return Objects.equals(before, after);
    }

    /** Returns the change in diff(1) format. */
    String diff() {
        return TextDifference.of(
                text(before),
                text(after),
                before == null ? DEV_NULL : item.label(),
                after == null ? DEV_NULL : item.label());
    }

    private static String text(@Nullable String text) {
        return text == null ? "" : text;
    }

    /** Returns the concatenated diffs of several changes. */
    static String diff(List<HostChange> changes) {
        StringBuilder text = new StringBuilder();
        changes.forEach(change -> text.append(change.diff()));
        return text.toString();
    }
}
