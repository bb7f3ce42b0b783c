package io.aplomb.cluster.agent;

import io.aplomb.linux.ChildProcess.Command;
import java.nio.file.Path;
import java.util.Map;

/** Foreground program given as an arbitrary command, with an optional second command as its health check. */
record CommandProgram(AgentPlaces places) implements Foreground {

    @Override
    public ProcessParameters parameters(AgentCall call) throws ProcessParameters.Refused {
        return ProcessParameters.of(call);
    }

    @Override
    public AgentAnswer health(AgentCall call, ProcessParameters wanted, Interruption interruption) {
        if (wanted.health().isEmpty()) {
            return AgentAnswer.of(Ocf.SUCCESS);
        }
        Map<String, String> environment = OcfEnvironment.common(places, call.resource());
        // not part of the resource, so a stop must not kill it
        environment.remove(OcfEnvironment.RESOURCE);
        environment.putAll(wanted.environment());
        String program =
                places.executable(wanted.health().getFirst())
                        .map(Path::toString)
                        .orElse(wanted.health().getFirst());
        AgentAnswer answer =
                ProgramRun.ask(
                        new Command(
                                program, wanted.health(), environment, wanted.directory(), null),
                        interruption);
        if (answer.rc() == Ocf.SUCCESS) {
            return answer;
        }
        String said = answer.output().error() + answer.output().text();
        return new AgentAnswer(
                Ocf.GENERIC_ERROR,
                answer.status(),
                "not healthy: " + said.lines().findFirst().orElse("exit status " + answer.rc()),
                answer.output());
    }
}
