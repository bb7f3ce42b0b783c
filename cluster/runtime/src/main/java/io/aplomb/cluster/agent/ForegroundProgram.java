package io.aplomb.cluster.agent;

import java.io.IOException;
import java.util.Optional;

/** A kind of program that runs in the foreground, defined by its command and its health check. */
interface ForegroundProgram {
    /** Returns the name of the agent. */
    String type();

    /** Returns the parameters with which to launch the program. */
    ProcessParameters parameters(AgentCall call) throws InvalidParameterException;

    /** Creates whatever the program needs before it is launched. */
    default void prepare(AgentCall call, ProcessParameters wanted) throws IOException {}

    /** Checks the health of the running program, and returns its failure, if any. */
    Optional<Failure> health(AgentContext context, ProcessParameters wanted)
            throws IOException, InterruptedException;
}
