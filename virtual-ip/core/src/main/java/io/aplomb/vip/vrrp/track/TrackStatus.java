package io.aplomb.vip.vrrp.track;

/** Status of a tracked item. */
public sealed interface TrackStatus {

    /** The item has not been checked yet. */
    TrackStatus UNKNOWN = new Unknown();

    TrackStatus UP = new Up();
    TrackStatus DOWN = new Down();

    /** Not checked yet, so neither up nor down. */
    record Unknown() implements TrackStatus {}

    /** The script succeeds, the interface is up or the process is running. */
    record Up() implements TrackStatus {}

    /** The script fails, the interface is down or the process is not running. */
    record Down() implements TrackStatus {}

    /** The number read from a file. */
    record Value(int number) implements TrackStatus {}

    static TrackStatus of(boolean up) {
        return up ? UP : DOWN;
    }
}
