package io.aplomb.cache.vcl;

/** The type of a VCL expression. */
enum Type {
    STRING,
    BOOL,
    INT,
    REAL,
    DURATION,
    TIME,
    BYTES,
    IP,
    BACKEND,
    BLOB,
    STEVEDORE,
    ACL,
    PROBE,
    REGEX,
    HEADER,
    HTTP,
    ENUM,
    VOID;

    /** Returns whether values are held as {@code long}. */
    boolean isIntegral() {
        return this == INT || this == BYTES;
    }

    /** Returns whether values are held as {@code double}; durations and times are in seconds. */
    boolean isFloating() {
        return this == REAL || this == DURATION || this == TIME;
    }
}
