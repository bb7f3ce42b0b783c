package io.aplomb.cluster.agent;

import io.aplomb.linux.ChildProcess.Command;
import java.nio.file.Path;
import java.util.Map;

/**
 * Foreground program given as an arbitrary command, with an optional second command as its health
 * check.
 */
record CommandProgram(AgentPaths paths) implements ForegroundProgram {

    @Override
    public ProcessParameters parameters(AgentCall call)
            throws ProcessParameters.InvalidParameterException {
        return ProcessParameters.of(call);
    }

    @Override
    public AgentResult health(AgentCall call, ProcessParameters wanted, Interruption interruption) {
        if (wanted.health().isEmpty()) {
            return AgentResult.of(Ocf.SUCCESS);
        }
        Map<String, String> environment = OcfEnvironment.common(paths, call.resource());
        // not part of the resource, so a stop must not kill it
        environment.remove(OcfEnvironment.RESOURCE);
        environment.putAll(wanted.environment());
        String program =
                paths.executable(wanted.health().getFirst())
                        .map(Path::toString)
                        .orElse(wanted.health().getFirst());
        AgentResult result =
                ProgramRun.runAsAgent(
                        new Command(
                                program, wanted.health(), environment, wanted.directory(), null),
                        interruption);
        if (result.rc() == Ocf.SUCCESS) {
            return result;
        }
        String output = result.output().error() + result.output().text();
        return new AgentResult(
                Ocf.GENERIC_ERROR,
                result.status(),
                "not healthy: " + output.lines().findFirst().orElse("exit status " + result.rc()),
                result.output());
    }
}
