package io.aplomb.doctor;

import java.io.IOException;
import java.util.List;

/** The other machines of the platform, as whoever knows the way asks them. Any thread. */
public interface Machines {

    /** A platform of one machine. */
    Machines NONE =
            new Machines() {
                @Override
                public List<String> names() {
                    return List.of();
                }

                @Override
                public String ask(String machine, List<String> question) throws IOException {
                    throw new IOException("this machine belongs to no cluster that runs");
                }
            };

    /** All but this one. */
    List<String> names() throws IOException;

    /**
     * Asks one, and waits for the answer.
     *
     * @param question the name of a service, then its words
     * @throws IOException why there is none, for a person
     */
    String ask(String machine, List<String> question) throws IOException;
}
