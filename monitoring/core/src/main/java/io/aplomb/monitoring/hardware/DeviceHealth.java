package io.aplomb.monitoring.hardware;

/**
 * The health of one device, such as a RAID array or a fan.
 *
 * @param description what was observed, for the operator
 */
public record DeviceHealth(String name, Level level, String description) {

    /** Severity, from best to worst. */
    public enum Level {
        HEALTHY(0),
        /** The device works without redundancy, needs repair, or its state is unknown. */
        DEGRADED(1),
        /** The device does not work, or is about to stop. */
        FAILED(2);

        private final int exitStatus;

        Level(int exitStatus) {
            this.exitStatus = exitStatus;
        }

        /** Returns the exit status with which a monitor reports this level. */
        public int exitStatus() {
            return exitStatus;
        }
    }

    /** Returns the level of a device that works as long as one of its members does. */
    static Level ofRedundant(long working, long expected) {
        if (working == 0) {
            return Level.FAILED;
        }
        return working < expected ? Level.DEGRADED : Level.HEALTHY;
    }
}
