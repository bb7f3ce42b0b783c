package io.aplomb.lab.progres;

import java.io.IOException;

/**
 * One scenario of the demo: a fault or a repair, and the expected reaction.
 *
 * @param title describes the action
 * @param outcome describes the expected result
 * @param interruptsRegistration whether nobody can register until the next scenario
 */
record DemoScenario(String title, String outcome, boolean interruptsRegistration, Trigger trigger) {

    DemoScenario(String title, String outcome, Trigger trigger) {
        this(title, outcome, false, trigger);
    }

    /** The action of a scenario. */
    interface Trigger {
        /**
         * Performs the action and returns the condition that holds once the platform has reacted.
         */
        Condition perform(ProgresLab stage) throws IOException;
    }

    /** A condition that is polled until it holds. */
    interface Condition {
        boolean isMet() throws IOException;
    }
}
