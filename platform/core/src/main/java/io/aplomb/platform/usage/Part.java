package io.aplomb.platform.usage;

/**
 * Something that is measured. Immutable.
 *
 * @param name empty for the machine itself; the mount point of a disk
 */
public record Part(Kind kind, String name) implements Comparable<Part> {
    /** The machine that makes a record. */
    public static final Part MACHINE = new Part(Kind.MACHINE, "");

    /** The positions are stored, so new constants come last. */
    public enum Kind {
        APPLICATION,
        WORKER,
        DATABASE,
        MACHINE,
        DISK
    }

    /** Returns its name, or for a worker that of its application. */
    public String owner() {
        return name.split("\\.", 2)[0];
    }

    @Override
    public int compareTo(Part other) {
        return kind == other.kind ? name.compareTo(other.name) : kind.compareTo(other.kind);
    }
}
