package io.aplomb.databases.model;

/**
 * The end of a server's log. Immutable.
 *
 * @param sequence a number that grows with every write, also across promotions. It orders only
 *     positions of which one log is a prefix of the other
 * @param text the position in the engine's notation, such as an LSN or a GTID
 * @param lastWriteMs the time of the last heartbeat row that the server has applied, in
 *     milliseconds since the epoch; 0 if unknown
 */
public record Position(long sequence, String text, long lastWriteMs) {
    /** The position before all writes. */
    public static final Position START = new Position(0, "", 0);

    /** Returns whether this log contains the other one. */
    public boolean includes(Position other) {
        return sequence >= other.sequence;
    }
}
