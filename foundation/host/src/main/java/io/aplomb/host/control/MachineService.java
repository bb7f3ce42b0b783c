package io.aplomb.host.control;

import java.io.IOException;
import java.util.List;

/**
 * An RPC service that every machine provides to the console. It is called directly on the local
 * machine, and through the cluster daemon on others. Thread-safe; may block for several seconds.
 */
@FunctionalInterface
public interface MachineService {

    /**
     * Handles a request.
     *
     * @param arguments the request without the service name
     * @throws IOException with a message for the operator
     */
    String handle(List<String> arguments) throws IOException;
}
