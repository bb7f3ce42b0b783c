package io.aplomb.system.soak;

import java.util.List;

/**
 * The most that an injected fault may have caused. Any other restart or fencing is a failure.
 *
 * @param details the machines and durations, for the progress output
 * @param mayRestart the resources that may have been restarted or moved, once each
 * @param mayBeFenced the nodes that may have been fenced, once each
 * @param stretched whether the fault was meant to be within the timing profile, but lasted longer
 */
record Impact(
        String details, List<String> mayRestart, List<String> mayBeFenced, boolean stretched) {
    /** Returns the impact of a fault that must cause nothing. */
    static Impact none(String details) {
        return new Impact(details, List.of(), List.of(), false);
    }

    Impact asStretched() {
        return new Impact(details + ", stretched", mayRestart, mayBeFenced, true);
    }

    boolean isNone() {
        return mayRestart.isEmpty() && mayBeFenced.isEmpty();
    }
}
