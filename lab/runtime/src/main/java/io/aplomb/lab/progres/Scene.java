package io.aplomb.lab.progres;

import java.io.IOException;

/**
 * One thing that happens to the platform.
 *
 * @param title what is done, for people
 * @param outcome what the platform has to make of it
 */
record Scene(String title, String outcome, Deed deed) {

    /** Does it. */
    interface Deed {
        /** Returns how to see that the platform has dealt with it. */
        Condition on(Stage stage) throws IOException;
    }

    /** Whether it is so; asked again and again. */
    interface Condition {
        boolean isMet() throws IOException;
    }
}
