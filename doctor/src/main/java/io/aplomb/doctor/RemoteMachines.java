package io.aplomb.doctor;

import java.io.IOException;
import java.util.List;

/** RPC access to the other machines of the platform. Thread-safe. */
public interface RemoteMachines {

    /** For a platform that consists of one machine. */
    RemoteMachines NONE =
            new RemoteMachines() {
                @Override
                public List<String> names() {
                    return List.of();
                }

                @Override
                public String ask(String machine, List<String> request) throws IOException {
                    throw new IOException("this machine is not part of a running cluster");
                }
            };

    /** Returns the names of all machines except this one. */
    List<String> names() throws IOException;

    /**
     * Sends a request to a machine and waits for the response.
     *
     * @param request the service name, followed by its arguments
     * @throws IOException with a message for the operator
     */
    String ask(String machine, List<String> request) throws IOException;
}
