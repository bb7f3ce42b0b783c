package io.aplomb.platform.cli;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.BatchProgram;
import io.aplomb.cluster.pcs.ShellQuoting;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.linux.ChildProcess;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.plan.Health;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The command {@code aplomb app run}, which runs a program on this machine. */
record AppRun(Cluster cluster, Map<String, String> environment) {
    private static final Logger LOG = LoggerFactory.getLogger(AppRun.class);

    /** Runs a program like one of an application's instances, and returns its exit code. */
    int run(List<Instance> instances, List<String> arguments)
            throws IOException, InterruptedException {
        Instance instance = local(instances);
        Map<String, String> parameters = new HashMap<>(instance.definition().parameters());
        if (!parameters.containsKey("environment")) {
            throw new IOException(
                    "%s is a service or an agent, whose environment Aplomb does not know"
                            .formatted(instance.application()));
        }
        parameters.put("command", instance.commandFor(arguments));
        parameters.put(
                "environment",
                ShellQuoting.quoted("TERM=" + environment.getOrDefault("TERM", "dumb"))
                        + " "
                        + parameters.get("environment"));
        BatchProgram program =
                new BatchProgram(
                        AgentPaths.of("", StateDirectory.of(environment).path()),
                        instance.application() + ".run-" + ProcessHandle.current().pid(),
                        parameters);
        // The hook also runs after SIGINT and SIGHUP, so that no process keeps root's terminal
        // open.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(program)));
        ChildProcess.Command command = program.prepare(cluster.local().applications()::secret);
        ProcessBuilder builder =
                new ProcessBuilder(inOwnSession(command.arguments()))
                        .directory(new File(command.directory()))
                        .inheritIO();
        builder.environment().clear();
        builder.environment().putAll(command.environment());
        return builder.start().waitFor();
    }

    /**
     * With root's terminal as its controlling terminal, the program could type into root's shell
     * (TIOCSTI).
     */
    private static List<String> inOwnSession(List<String> command) {

        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()
                ? List.of(
                        "script",
                        "--quiet",
                        "--return",
                        "--command",
                        "exec " + ShellQuoting.line(command),
                        "/dev/null")
                : Stream.concat(Stream.of("setsid", "--wait"), command.stream()).toList();
    }

    private Instance local(List<Instance> instances) throws IOException {
        PlatformSnapshot snapshot = cluster.snapshot();
        Set<String> machines = new TreeSet<>();
        for (Instance each : instances) {
            String machine =
                    each.machine().isEmpty()
                            ? Health.location(snapshot, each.id()).orElse(snapshot.self())
                            : each.machine();
            if (machine.equals(snapshot.self())) {
                return each;
            }
            machines.add(machine);
        }
        throw new IOException(
                "this machine does not have the application; run the command on "
                        + String.join(" or ", machines));
    }

    private static void stop(BatchProgram program) {
        try {
            program.stop();
        } catch (IOException | InterruptedException failed) {
            LOG.warn("cannot end the program: {}", failed.getMessage());
        }
    }
}
