package io.aplomb.platform.node;

/**
 * A period of the logs, in microseconds since the epoch: after its first time, and up to its
 * second.
 */
record Window(long afterUs, long untilUs) {
    boolean includes(long timeUs) {
        return timeUs > afterUs && timeUs <= untilUs;
    }
}
