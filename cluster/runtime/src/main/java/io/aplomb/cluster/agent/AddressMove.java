package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.linux.ChildProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The parameter {@code move_command} of {@code IPaddr2}: a shell command that makes a provider
 * route the address to this node. Secrets reach it in its environment, so their values are neither
 * on a command line nor parsed by the shell.
 */
final class AddressMove {
    static final String PARAMETER = "move_command";

    private AddressMove() {}

    /** Runs the command, if the resource has one, and waits for it. */
    static ActionResult run(AgentContext context) throws InvalidParameterException {
        String script = context.call().parameter(PARAMETER, "");
        if (script.isEmpty()) {
            return ActionResult.DONE;
        }
        Map<String, String> environment = new HashMap<>();
        environment.put("PATH", context.paths().searchPath());
        environment.put("HOME", System.getProperty("user.home"));
        environment.put("ADDRESS", context.call().parameter("ip", ""));
        environment.put("MACHINE", context.paths().node());
        Map<String, String> references = new HashMap<>();
        script =
                SecretReferences.replace(
                        script,
                        reference -> {
                            String variable = "APLOMB_SECRET_" + references.size();
                            references.put(variable, reference.text());
                            return "${" + variable + "}";
                        });
        for (Map.Entry<String, String> each : references.entrySet()) {
            environment.put(each.getKey(), context.reveal(each.getValue()));
        }
        AgentResult result =
                context.run(
                        new ChildProcess.Command(
                                "/bin/sh", List.of("sh", "-c", script), environment, "/", null));
        if (result.rc() == Ocf.SUCCESS) {
            return ActionResult.DONE;
        }
        String lastError = result.output().error().strip().lines().reduce("", (_, next) -> next);
        return new Failure(
                Failure.Kind.ERROR,
                "%s has failed with status %d: %s".formatted(PARAMETER, result.rc(), lastError),
                result.output());
    }
}
