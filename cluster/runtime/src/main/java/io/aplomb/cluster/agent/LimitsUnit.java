package io.aplomb.cluster.agent;

import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.ControlGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transient systemd unit that limits a program's memory and processor time
 * (systemd.resource-control(5)).
 *
 * <p>The unit delegates its control group, and the program's own group is created below it. The
 * agent and the watchdog therefore treat the program like any other, and never need systemd to kill
 * it. The unit is a service whose process only sleeps. A scope would not exist before the program
 * runs, which is too late to deny it ports.
 */
final class LimitsUnit {
    private static final Logger LOG = LoggerFactory.getLogger(LimitsUnit.class);

    private static final String MEMORY = "memory_max";
    private static final String CPU = "cpu_quota";
    private static final Path SLICE = Path.of("/sys/fs/cgroup/system.slice");
    private static final String PREFIX = "aplomb-limits-";

    /**
     * The unit outlasts the kill of one of its processes, and at a shutdown it leaves the order of
     * the stops to the cluster.
     */
    private static final List<String> FIXED_PROPERTIES =
            List.of(
                    "Delegate=yes",
                    "OOMPolicy=continue",
                    "OOMScoreAdjust=-1000",
                    "DefaultDependencies=no");

    /** Well below the default timeout of a stop. */
    private static final int SYSTEMD_LIMIT_S = 5;

    /** The part of the unique name that distinguishes the nodes of one machine. */
    private static final int SUFFIX_LENGTH = 8;

    private static final int MESSAGE_BYTES = 4096;

    private LimitsUnit() {}

    static boolean isWanted(AgentCall call) {
        return call.parameter(MEMORY).isPresent() || call.parameter(CPU).isPresent();
    }

    /** Returns the control group of a program with limits, given a unique name for it. */
    static ControlGroup controlGroup(String resource, String name) {
        String unit =
                "%s%s-%s.service"
                        .formatted(
                                PREFIX,
                                resource.replaceAll("[^\\w.-]", "_"),
                                name.substring(0, SUFFIX_LENGTH));
        return new ControlGroup(SLICE.resolve(unit).resolve("aplomb-" + name));
    }

    /** Returns the properties that set the limits. Swap would let a program exceed its memory. */
    static List<String> properties(AgentCall call) throws InvalidParameterException {
        List<String> properties = new ArrayList<>();
        parameter(call, MEMORY, "[1-9][0-9]{0,5}[MG]", "a size, such as 512M or 2G")
                .ifPresent(
                        size -> properties.addAll(List.of("MemoryMax=" + size, "MemorySwapMax=0")));
        parameter(call, CPU, "[1-9][0-9]{0,4}%", "a percentage, such as 50% or 200%")
                .ifPresent(share -> properties.add("CPUQuota=" + share));
        return properties;
    }

    private static Optional<String> parameter(
            AgentCall call, String name, String pattern, String expected)
            throws InvalidParameterException {
        Optional<String> value = call.parameter(name);
        if (value.isPresent() && !value.get().matches(pattern)) {
            throw new InvalidParameterException(
                    "%s: %s is not %s".formatted(name, value.get(), expected));
        }
        return value;
    }

    /**
     * Starts the unit of a program's control group, if it has one.
     *
     * @throws IOException if the machine cannot enforce the limits
     */
    static void start(AgentCall call, ControlGroup group) throws IOException, InterruptedException {
        Optional<String> unit = unit(group);
        if (unit.isEmpty()) {
            return;
        }
        List<String> properties = properties(call);
        properties.addAll(FIXED_PROPERTIES);
        if (!Files.exists(SLICE.resolve("memory.max"))) {
            throw new IOException(
                    "%s and %s need systemd with control groups of version 2"
                            .formatted(MEMORY, CPU));
        }
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "systemd-run",
                                "--quiet",
                                "--collect",
                                "--service-type=exec",
                                "--unit=" + unit.get(),
                                "--description=Limits of " + call.resource()));
        properties.forEach(each -> command.add("--property=" + each));
        command.addAll(List.of("sleep", "infinity"));
        run(command);
    }

    /**
     * Stops the unit of a control group without members, if it has one. A failure is only logged,
     * because a failed stop would have the node fenced.
     */
    static void stop(ControlGroup group) throws InterruptedException {
        Optional<String> unit = unit(group).filter(name -> Files.exists(SLICE.resolve(name)));
        try {
            if (unit.isPresent()) {
                run(List.of("systemctl", "stop", unit.get()));
            }
        } catch (IOException failed) {
            LOG.warn("cannot stop {}: {}", unit.get(), failed.getMessage());
        }
    }

    private static Optional<String> unit(ControlGroup group) {
        return Optional.ofNullable(group.path().getParent())
                .map(parent -> SLICE.relativize(parent).toString())
                .filter(name -> name.startsWith(PREFIX));
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        ProcessRunner.Result result =
                new ProcessRunner(command)
                        .environment(Map.of("PATH", SystemPrograms.SEARCH_PATH))
                        .captureMerged(MESSAGE_BYTES)
                        .run(SYSTEMD_LIMIT_S, TimeUnit.SECONDS);
        if (result.status() != 0) {
            throw new IOException(
                    command.getFirst()
                            + ": "
                            + (result.timedOut()
                                    ? "systemd does not answer"
                                    : result.output().strip()));
        }
    }
}
