package io.aplomb.storage.mirror;

/** The part that a site's ticket gives to its end of a mirror between sites. Immutable. */
public sealed interface Direction {

    /**
     * The end is the source, and writable.
     *
     * @param lossless whether it is known to have all that the former source had
     */
    record Source(boolean lossless) implements Direction {}

    /**
     * A source is read-only. A target stays as it is.
     *
     * @param attempt a positive number that no earlier freeze has had
     */
    record Frozen(long attempt) implements Direction {}

    /**
     * The end is the target.
     *
     * @param lossless whether the new source is known to have all that this end has. Otherwise the
     *     files that differ are set aside
     */
    record Target(boolean lossless) implements Direction {}

    /** The target makes a last run, because the other site's source is {@link Frozen}. */
    record Draining(long attempt) implements Direction {}
}
