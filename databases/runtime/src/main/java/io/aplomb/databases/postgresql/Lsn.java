package io.aplomb.databases.postgresql;

import io.aplomb.databases.model.Position;

/** A log sequence number: a byte position in the write-ahead log. Immutable. */
record Lsn(long value) {
    /** Parses the notation {@code 16/B374D848}. */
    static Lsn parse(String text) {
        int slash = text.indexOf('/');
        return new Lsn(
                Long.parseLong(text.substring(0, slash), 16) << Integer.SIZE
                        | Long.parseLong(text.substring(slash + 1), 16));
    }

    boolean isAfter(Lsn other) {
        return value > other.value;
    }

    /** Returns the name of the WAL segment that holds this position, without the timeline. */
    String segment(long segmentBytes) {
        return "%08X%08X".formatted(value >>> Integer.SIZE, (value & 0xFFFFFFFFL) / segmentBytes);
    }

    Position toPosition(long lastWriteMs) {
        return new Position(value, toString(), lastWriteMs);
    }

    @Override
    public String toString() {
        return "%X/%X".formatted(value >>> Integer.SIZE, value & 0xFFFFFFFFL);
    }
}
