package io.aplomb.daemon.config;

/**
 * The result of the first phase of a change on one machine.
 *
 * @param done whether the text is active
 * @param pending whether the change must still be committed or rolled back; false if the text was
 *     already active
 * @param text the processes' warnings, or why the text is not active
 */
record PrepareResult(boolean done, boolean pending, String text) {
    static PrepareResult refused(String why) {
        return new PrepareResult(false, false, why);
    }
}
