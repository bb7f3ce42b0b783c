package io.aplomb.cluster.agent;

import java.io.IOException;
import java.util.Optional;

/**
 * Foreground program given as an arbitrary command, with an optional second command as its health
 * check.
 */
record CommandProgram(AgentPaths paths) implements ForegroundProgram {
    @Override
    public String type() {
        return "Process";
    }

    @Override
    public ProcessParameters parameters(AgentCall call) throws InvalidParameterException {
        return ProcessParameters.of(call);
    }

    @Override
    public Optional<Failure> health(AgentContext context, ProcessParameters wanted)
            throws IOException {
        AgentCall call = context.call();
        if (wanted.health().isEmpty()) {
            return Optional.empty();
        }
        ProgramLaunch launch =
                new ProgramLaunch(
                        context,
                        wanted,
                        new ProcessRecord(paths, call.resource()).controlGroup(call));
        AgentResult result = context.run(launch.healthCommand());
        if (result.rc() == Ocf.SUCCESS) {
            return Optional.empty();
        }
        String output = result.output().error() + result.output().text();
        return Optional.of(
                new Failure(
                        Failure.Kind.ERROR,
                        "not healthy: "
                                + output.lines().findFirst().orElse("exit status " + result.rc()),
                        result.output()));
    }
}
