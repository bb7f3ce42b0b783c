package io.aplomb.cluster.agent.example;

import io.aplomb.cluster.agent.ActionResult;
import io.aplomb.cluster.agent.AgentCall;
import io.aplomb.cluster.agent.AgentContext;
import io.aplomb.cluster.agent.EmergencyStopPlan;
import io.aplomb.cluster.agent.Failure;
import io.aplomb.cluster.agent.InvalidParameterException;
import io.aplomb.cluster.agent.MonitorResult;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.watchdog.StopStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An agent outside the executor's package. Its resource is a file that contains the role. */
public final class FlagAgent implements ResourceAgent {
    @Override
    public String type() {
        return "Flag";
    }

    @Override
    public ActionResult start(AgentContext context) throws IOException {
        Files.writeString(file(context), "replica");
        return ActionResult.DONE;
    }

    @Override
    public ActionResult promote(AgentContext context) throws IOException {
        if (!Files.exists(file(context))) {
            return Failure.error("it is not running");
        }
        Files.writeString(
                file(context), "primary " + context.cluster().routes().getFirst().epoch());
        return ActionResult.DONE;
    }

    @Override
    public ActionResult stop(AgentContext context) throws IOException {
        Files.deleteIfExists(file(context));
        return ActionResult.DONE;
    }

    @Override
    public MonitorResult monitor(AgentContext context) throws IOException {
        return Files.exists(file(context))
                ? new MonitorResult.Running(Files.readString(file(context)).startsWith("primary"))
                : new MonitorResult.Stopped("");
    }

    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        List<String> remove = List.of("/bin/rm", "-f", call.parameter("file", ""));
        StopStep step = new StopStep.Command(remove, Map.of(), call.timeoutMs());
        return Optional.of(new EmergencyStopPlan(List.of(), List.of(step), List.of()));
    }

    private static Path file(AgentContext context) throws InvalidParameterException {
        return context.call()
                .parameter("file")
                .map(Path::of)
                .orElseThrow(() -> new InvalidParameterException("parameter file is missing"));
    }
}
