package io.aplomb.cluster.agent;

import java.io.IOException;

/** A kind of program that runs in the foreground, defined by its command and its health check. */
interface ForegroundProgram {

    /** Returns the parameters with which to launch the program. */
    ProcessParameters parameters(AgentCall call) throws ProcessParameters.InvalidParameterException;

    /** Creates whatever the program needs before it is launched. */
    default void prepare(AgentCall call, ProcessParameters wanted)
            throws IOException, ProcessParameters.InvalidParameterException {}

    /** Checks the health of the running program. */
    AgentResult health(AgentCall call, ProcessParameters wanted, Interruption interruption);
}
