package io.aplomb.cluster.agent;

import io.aplomb.linux.ChildProcess.Command;
import java.nio.file.Path;
import java.util.Map;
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
            throws InvalidParameterException {
        AgentCall call = context.call();
        if (wanted.health().isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> environment = OcfEnvironment.common(paths, call.resource());
        // not part of the resource, so a stop must not kill it
        environment.remove(OcfEnvironment.RESOURCE);
        environment.putAll(wanted.revealedEnvironment(context));
        String program =
                paths.executable(wanted.health().getFirst())
                        .map(Path::toString)
                        .orElse(wanted.health().getFirst());
        AgentResult result =
                context.run(
                        new Command(
                                program, wanted.health(), environment, wanted.directory(), null));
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
