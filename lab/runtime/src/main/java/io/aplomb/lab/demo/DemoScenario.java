package io.aplomb.lab.demo;

import io.aplomb.api.event.EventKind;
import java.io.IOException;

/**
 * One scenario of the demo: a fault or a repair, and the expected reaction.
 *
 * @param kind {@link EventKind#ACT} for a fault, or {@link EventKind#REPAIR}
 * @param title describes the action
 * @param outcome describes the expected result
 * @param interruptsRegistration whether nobody can register until the next scenario
 */
record DemoScenario(
        EventKind kind,
        String title,
        String outcome,
        boolean interruptsRegistration,
        Trigger trigger) {

    DemoScenario(String title, String outcome, Trigger trigger) {
        this(title, outcome, false, trigger);
    }

    DemoScenario(String title, String outcome, boolean interruptsRegistration, Trigger trigger) {
        this(EventKind.ACT, title, outcome, interruptsRegistration, trigger);
    }

    static DemoScenario repair(String title, String outcome, Trigger trigger) {
        return new DemoScenario(EventKind.REPAIR, title, outcome, false, trigger);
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
