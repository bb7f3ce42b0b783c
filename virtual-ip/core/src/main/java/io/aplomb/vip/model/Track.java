package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;

/**
 * Reference to a tracked item, with its effect on the priority.
 *
 * <p>For scripts, interfaces and processes, a positive weight is added while the item is up and a
 * negative weight while it is down. With weight 0, a failure causes the fault state. {@code
 * reverse} swaps up and down, and for a file inverts the sign.
 *
 * @param name name of the script, file, process or interface
 * @param weight the effective weight, with the item's default already applied
 */
public record Track(String name, int weight, boolean reverse, SourcePosition position) {

    /** Returns whether a failure of the item causes the fault state. */
    public boolean isFaultWhenDown() {
        return weight == 0;
    }
}
