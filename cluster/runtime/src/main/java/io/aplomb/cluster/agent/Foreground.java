package io.aplomb.cluster.agent;

import java.io.IOException;

/** A kind of program that stays in the foreground: how it is run, and how one sees it is well. */
interface Foreground {

    /** How to run it. */
    ProcessParameters parameters(AgentCall call) throws ProcessParameters.Refused;

    /** Puts in place what it needs, before it is run. */
    default void prepare(AgentCall call, ProcessParameters wanted)
            throws IOException, ProcessParameters.Refused {}

    /** Asks the running program whether it is well. */
    AgentAnswer health(AgentCall call, ProcessParameters wanted, Interruption interruption);
}
