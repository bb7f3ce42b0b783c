package io.aplomb.vip.vrrp.track;

import io.aplomb.base.Check;

/**
 * Item that a virtual router tracks, with its weight: keepalived's {@code track_script}, {@code
 * track_interface}, {@code track_process}, {@code track_file} or {@code track_bfd}.
 *
 * @param name unique among the items of one router
 * @param weight if 0, the router is in the fault state while the item is down; a positive weight is
 *     added to the priority while it is up, a negative one while it is down; for a file, the
 *     multiplier of its value
 * @param reverse inverts the sign of the weight's effect or, with weight 0, makes up the fault
 *     condition
 */
public record TrackedItem(Kind kind, String name, int weight, boolean reverse) {

    /** Maximum absolute weight, except for files. */
    public static final int MAX_WEIGHT = 254;

    /** Type of a tracked item. */
    public enum Kind {
        SCRIPT,
        INTERFACE,
        PROCESS,
        /** A file that holds a number. */
        FILE,
        BFD,
        /** Aplomb's own proxy. */
        PROXY
    }

    public TrackedItem {
        Check.argument(
                kind == Kind.FILE || Math.abs(weight) <= MAX_WEIGHT, "weight must be -254 to 254");
    }

    public static TrackedItem script(String name, int weight) {
        return new TrackedItem(Kind.SCRIPT, name, weight, false);
    }

    /** Returns whether a failure causes the fault state instead of changing the priority. */
    public boolean causesFault() {
        return weight == 0;
    }

    /** Returns a copy with {@code reverse} toggled. */
    public TrackedItem reversed() {
        return new TrackedItem(kind, name, weight, !reverse);
    }
}
