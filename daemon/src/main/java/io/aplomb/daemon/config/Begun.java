package io.aplomb.daemon.config;

/**
 * How a change began on a machine.
 *
 * @param done whether the text is in force
 * @param pending whether the change has to be ended; not where the text was in force before
 * @param text what the processes remark, or why it is not in force
 */
record Begun(boolean done, boolean pending, String text) {
    static Begun refused(String why) {
        return new Begun(false, false, why);
    }
}
