package io.aplomb.lab.demo;

import io.aplomb.lab.Lab;
import java.io.IOException;

/** One form of the demo. Its methods are called in this order. */
interface Demo {
    /** Describes the platform, and boots its machines. */
    Lab start(Lab.Settings settings) throws IOException;

    /** Returns when the application serves. */
    void awaitService(Lab lab) throws IOException, InterruptedException;

    /**
     * Causes the failures.
     *
     * @return whether the platform recovered from each, and lost nothing
     */
    boolean run(Lab lab) throws IOException, InterruptedException;

    /** Returns the last line of a successful run. */
    String success();
}
