package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.OperationResult.Status;
import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Built-in agent {@code aplomb:Filesystem}, which manages a mounted file system and takes the
 * parameters of {@code ocf:heartbeat:Filesystem}. It delegates to mount(8) and umount(8), which
 * know the file system types. Processes that block an unmount are found through /proc and
 * terminated.
 */
final class FilesystemAgent implements Agent {

    /** Time between SIGTERM and SIGKILL for processes that use the file system. */
    private static final long TERM_GRACE_MS = 2_000;

    private static final long RETRY_INTERVAL_MS = 50;
    private static final int LEVEL_READ = 10;
    private static final int LEVEL_WRITE = 20;

    private final AgentPaths paths;

    FilesystemAgent(AgentPaths paths) {
        this.paths = paths;
    }

    @Override
    public AgentResult perform(AgentCall call, Interruption interruption)
            throws InterruptedException {
        String directory = call.parameter("directory", "");
        String device = call.parameter("device", "");
        if (!directory.startsWith("/") || device.isEmpty()) {
            // A start with these parameters cannot have succeeded.
            return call.operation().equals("stop")
                    ? AgentResult.of(Ocf.SUCCESS)
                    : AgentResult.of(
                            Ocf.NOT_CONFIGURED, "parameters device and directory are required");
        }
        try {
            Path mountPoint = Path.of(directory);
            return switch (call.operation()) {
                case "start" -> start(call, device, mountPoint, interruption);
                case "stop" -> stop(call, mountPoint, interruption);
                case "monitor", "status" -> monitor(call, mountPoint);
                case "validate-all" -> AgentResult.of(Ocf.SUCCESS);
                default -> AgentResult.of(Ocf.UNIMPLEMENTED);
            };
        } catch (IOException failure) {
            return AgentResult.of(Ocf.GENERIC_ERROR, String.valueOf(failure.getMessage()));
        }
    }

    private AgentResult start(
            AgentCall call, String device, Path directory, Interruption interruption)
            throws IOException {
        Optional<Mounts.Mount> existing = Mounts.read().at(directory);
        if (existing.isPresent()) {
            return existing.get().source().equals(device) || !device.startsWith("/dev/")
                    ? AgentResult.of(Ocf.SUCCESS)
                    : AgentResult.of(
                            Ocf.GENERIC_ERROR,
                            existing.get().source() + " is already mounted on " + directory);
        }
        if (device.startsWith("/") && !Files.exists(Path.of(device))) {
            return AgentResult.of(Ocf.NOT_INSTALLED, device + " does not exist");
        }
        Files.createDirectories(directory);
        List<String> arguments = new ArrayList<>(List.of("mount"));
        call.parameter("fstype").ifPresent(type -> arguments.addAll(List.of("-t", type)));
        call.parameter("options").ifPresent(options -> arguments.addAll(List.of("-o", options)));
        arguments.addAll(List.of(device, directory.toString()));
        return run(call, arguments, interruption);
    }

    private AgentResult stop(AgentCall call, Path directory, Interruption interruption)
            throws IOException, InterruptedException {
        boolean kill = isKillingAllowed(call);
        long startNs = System.nanoTime();
        boolean signalled = false;
        while (true) {
            List<Mounts.Mount> below = Mounts.read().under(directory);
            if (below.isEmpty()) {
                return AgentResult.of(Ocf.SUCCESS);
            }
            Path innermost = below.getLast().directory();
            AgentResult result = run(call, List.of("umount", innermost.toString()), interruption);
            if (result.rc() == Ocf.SUCCESS) {
                continue;
            }
            Set<Integer> users = Mounts.users(below.getLast());
            if (!kill || interruption.isAbortRequested()) {
                return new AgentResult(
                        result.rc(),
                        Status.DONE,
                        result.exitReason() + "; in use by " + users,
                        result.output());
            }
            boolean inGracePeriod =
                    System.nanoTime() - startNs < TimeUnit.MILLISECONDS.toNanos(TERM_GRACE_MS);
            if (!signalled || !inGracePeriod) {
                for (int pid : users) {
                    boolean _ =
                            Processes.signal(
                                    pid,
                                    inGracePeriod ? ChildProcess.SIGTERM : ChildProcess.SIGKILL);
                }
                signalled = true;
            }
            Thread.sleep(RETRY_INTERVAL_MS);
        }
    }

    /**
     * Evaluates {@code force_unmount}. The value {@code no} forbids killing; {@code safe} is
     * accepted, since it describes how processes are always found here.
     */
    private static boolean isKillingAllowed(AgentCall call) {
        String force = call.parameter("force_unmount", "true").toLowerCase(Locale.ROOT);
        return !Set.of("no", "false", "0", "off").contains(force);
    }

    private AgentResult run(AgentCall call, List<String> arguments, Interruption interruption) {
        Optional<Path> program = paths.program(arguments.getFirst());
        if (program.isEmpty()) {
            return AgentResult.notInstalled("program not found: " + arguments.getFirst());
        }
        AgentResult result =
                ProgramRun.runAsAgent(
                        ProgramAgent.command(
                                program.get(),
                                OcfEnvironment.common(paths, call.resource()),
                                arguments.subList(1, arguments.size()).toArray(String[]::new)),
                        interruption);
        if (result.status() != Status.DONE || result.rc() == 0) {
            return result;
        }
        return new AgentResult(
                Ocf.GENERIC_ERROR,
                Status.DONE,
                result.output().error().lines().findFirst().orElse("").strip(),
                result.output());
    }

    private static AgentResult monitor(AgentCall call, Path directory) throws IOException {
        if (Mounts.read().at(directory).isEmpty()) {
            return AgentResult.of(Ocf.NOT_RUNNING);
        }
        int level = Integer.parseInt("0" + call.parameter("OCF_CHECK_LEVEL", "0").strip());
        if (level >= LEVEL_READ) {
            try (var entries = Files.list(directory)) {
                var _ = entries.findFirst();
            }
        }
        if (level >= LEVEL_WRITE) {
            Path file = directory.resolve(".aplomb-" + call.resource());
            Path _ =
                    Files.writeString(
                            file,
                            "written by the monitor of " + call.resource() + "\n",
                            StandardOpenOption.CREATE,
                            StandardOpenOption.TRUNCATE_EXISTING,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.SYNC);
        }
        return AgentResult.of(Ocf.SUCCESS);
    }

    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        String directory = call.parameter("directory", "");
        if (!directory.startsWith("/")) {
            return Optional.empty();
        }
        // Resources that use the file system are separate leased resources, which stop before this
        // one.
        String script =
                "grep -qs -- \" $1 \" /proc/self/mountinfo || exit 0; umount -- \"$1\" && exit 0;"
                        + " fuser -skm -- \"$1\"; umount -- \"$1\"";
        return Optional.of(
                new EmergencyStopPlan(
                        List.of(),
                        List.of(
                                new StopStep.Command(
                                        List.of("/bin/sh", "-c", script, "sh", directory),
                                        OcfEnvironment.common(paths, call.resource()),
                                        call.timeoutMs())),
                        List.of()));
    }

    @Override
    public Set<Integer> mainProcesses(AgentCall call) {
        return Set.of();
    }

    @Override
    public boolean leavesProcesses() {
        return false;
    }
}
