package io.aplomb.host.control;

import java.io.IOException;
import java.util.List;

/**
 * Something that every machine does for the console, wherever that runs: here it is called, on
 * other machines by their cluster's daemon. Any thread; may block for some seconds.
 */
@FunctionalInterface
public interface MachineService {

    /**
     * Answers.
     *
     * @param words of the question, without the name of the service
     * @throws IOException why not, for a person
     */
    String answer(List<String> words) throws IOException;
}
