package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.watchdog.StopStep;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Resource agents of class {@code ocf}: the programs under {@code /usr/lib/ocf/resource.d}. */
final class OcfAgent implements Agent {

    private final AgentPaths paths;

    OcfAgent(AgentPaths paths) {
        this.paths = paths;
    }

    /** Returns the path of an agent's executable, without checking that it exists. */
    static Path program(AgentPaths paths, AgentName name) {
        String provider = name.provider() == null ? "heartbeat" : name.provider();
        return paths.ocfRoot().resolve("resource.d").resolve(provider).resolve(name.type());
    }

    @Override
    public AgentResult perform(AgentCall call, Interruption interruption) {
        Path program = program(paths, call.agent());
        if (!Files.isRegularFile(program)) {
            return AgentResult.notInstalled("there is no agent " + program);
        }
        return ProgramRun.runAsAgent(
                ProgramAgent.command(program, OcfEnvironment.of(paths, call), call.operation()),
                interruption);
    }

    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        return Optional.of(
                new EmergencyStopPlan(
                        List.of(),
                        List.of(step(call, "stop")),
                        List.of(step(call, "demote")),
                        List.of(OcfEnvironment.mark(paths, call.resource()))));
    }

    private StopStep step(AgentCall call, String operation) {
        return new StopStep.Command(
                ProgramAgent.commandLine(program(paths, call.agent()), operation),
                OcfEnvironment.of(paths, call.withOperation(operation)),
                call.timeoutMs());
    }

    @Override
    public Set<Integer> mainProcesses(AgentCall call) {
        return ProgramAgent.pidFiles(call);
    }
}
