package io.aplomb.lab.cli;

import io.aplomb.api.event.EventKind;
import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.rpc.Json;
import io.aplomb.lab.IsolationMode;
import io.aplomb.lab.Lab;
import io.aplomb.lab.cli.LabControlProtocol.LabReply;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabService;
import io.aplomb.lab.machine.MachineClock;
import io.aplomb.platform.drill.Injection;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes control requests on a running lab and describes the results. Thread-safe. */
final class LabRequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(LabRequestHandler.class);
    private static final LabReply DONE = new LabReply(0, "");
    private static final Pattern DELAY = Pattern.compile("([0-9]{1,5})(ms|s)");

    /** The wait after the end of a drill, because the same signal may be ending the lab. */
    private static final long REPAIR_DELAY_MS = 1_000;

    /** Actions share this lock, so that the repair after a drill follows its last fault. */
    private final ReadWriteLock actions = new ReentrantReadWriteLock();

    private final Lab lab;
    private final DrillFaults faults;
    private final DrillConditions conditions;
    private final DrillRequests drill;
    private final IsolationMode mode;
    private final LabStatusFormatter status;
    private final EventJournal journal;
    private final CountDownLatch end;

    /**
     * @param journal records the injected faults
     * @param end counted down when the lab is asked to stop
     */
    LabRequestHandler(
            Lab lab,
            IsolationMode mode,
            LabStatusFormatter status,
            EventJournal journal,
            CountDownLatch end) {
        this.lab = lab;
        this.faults = new DrillFaults(lab);
        this.conditions = new DrillConditions(lab);
        this.drill = new DrillRequests(lab);
        this.mode = mode;
        this.status = status;
        this.journal = journal;
        this.end = end;
    }

    /** Executes a request: the command name, followed by its arguments. */
    LabReply handle(List<String> request) {
        List<String> arguments = request.subList(1, request.size());
        try {
            return switch (request.getFirst()) {
                case "status" -> new LabReply(0, status.text());
                case "status-json" -> new LabReply(0, status.json());
                case "enter" -> new LabReply(0, String.join("\0", enterCommand(arguments)));
                case "logs" -> new LabReply(0, String.join("\0", logs(arguments.getFirst())));
                case "running" -> new LabReply(0, String.join("\0", running()));
                case "has-disks" -> new LabReply(0, Boolean.toString(lab.hasDisks()));
                case "has-clocks" -> new LabReply(0, Boolean.toString(MachineClock.isAvailable()));
                case "skew-clock", "limit-disk", "allow-global-lock", "end-conditions" -> {
                    conditions.handle(request.getFirst(), arguments);
                    yield DONE;
                }
                case "runs" -> new LabReply(0, Boolean.toString(runs(arguments)));
                case "observe" ->
                        new LabReply(
                                0,
                                drill.observe(
                                        Objects.requireNonNull(
                                                IpAddress.parse(arguments.getFirst()))));
                case "run" ->
                        new LabReply(
                                0,
                                drill.run(
                                        lab.machine(arguments.getFirst()),
                                        arguments.subList(1, arguments.size())));
                case "save-logs" -> new LabReply(0, drill.saveLogs(Path.of(arguments.getFirst())));
                case "repair-after" -> {
                    Thread.ofPlatform()
                            .daemon()
                            .start(() -> repairAfter(Path.of(arguments.getFirst())));
                    yield DONE;
                }
                case "down" -> {
                    end.countDown();
                    yield DONE;
                }
                default -> {
                    actions.readLock().lock();
                    try {
                        yield new LabReply(0, act(request.getFirst(), arguments));
                    } finally {
                        actions.readLock().unlock();
                    }
                }
            };
        } catch (IOException | IllegalArgumentException refused) {
            return new LabReply(1, String.valueOf(refused.getMessage()));
        }
    }

    /**
     * Waits for the lock of a drill, and then ends all faults unless the drill has deleted the
     * file.
     */
    private void repairAfter(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                FileLock _ = channel.lock()) {
            if (Files.deleteIfExists(file)
                    && !end.await(REPAIR_DELAY_MS, TimeUnit.MILLISECONDS)
                    && lab.machine(PlatformTopology.CLIENT).isOn()) {
                repairAll();
            }
        } catch (IOException | InterruptedException failed) {
            LOG.warn("cannot end the faults of an interrupted drill: {}", failed.getMessage());
        }
    }

    private void repairAll() throws IOException {
        actions.writeLock().lock();
        try {
            String _ = act("heal", List.of());
            for (LabMachine machine : lab.machines()) {
                String _ = act("repair", List.of(machine.name()));
            }
            conditions.end();
        } finally {
            actions.writeLock().unlock();
        }
    }

    /** Returns the machines that are on. */
    private List<String> running() {
        return lab.machines().stream().filter(LabMachine::isOn).map(LabMachine::name).toList();
    }

    /** Returns whether a service runs. The arguments are the machine and the service. */
    private boolean runs(List<String> arguments) {
        return lab.machine(arguments.getFirst()).services().all().stream()
                .anyMatch(each -> each.plan().name().equals(arguments.getLast()) && each.isAlive());
    }

    /** Performs an action and records it in the timeline as the cause of what follows. */
    private String act(String request, List<String> arguments) throws IOException {
        long startNs = System.nanoTime();
        String done =
                switch (request) {
                    case "heal" -> heal();
                    case "wipe" -> wipe(lab.machine(arguments.getFirst()));
                    case "inject" ->
                            faults.inject(Json.read(arguments.getFirst(), Injection.class));
                    case "repair" -> {
                        faults.repair(lab.machine(arguments.getFirst()));
                        yield onTarget(request, arguments.getFirst());
                    }
                    case "cut" -> cut(arguments);
                    case "slow" -> slow(lab.machine(arguments.getFirst()), arguments.getLast());
                    default -> onTarget(request, arguments.getFirst());
                };
        String commandLine =
                request.equals("inject")
                        ? "aplomb drill: " + done
                        : "aplomb lab %s %s"
                                .formatted(request, String.join(" ", arguments))
                                .strip();
        boolean repair = Set.of("start", "resume", "heal", "repair").contains(request);
        journal.emit(startNs, repair ? EventKind.REPAIR : EventKind.ACT, commandLine, "", Map.of());
        return done;
    }

    private String onTarget(String request, String target) throws IOException {
        int slash = target.indexOf('/');
        if (slash < 0) {
            return PowerCommands.machine(request, lab.machine(target));
        }
        LabMachine machine = lab.machine(target.substring(0, slash));
        return PowerCommands.service(request, target, machine.services().named(afterSlash(target)));
    }

    private static String afterSlash(String target) {
        return target.substring(target.indexOf('/') + 1);
    }

    private String wipe(LabMachine machine) throws IOException {
        lab.wipe(machine);
        return "%1$s has an empty disk; `aplomb lab start %1$s` boots it".formatted(machine.name());
    }

    private String heal() throws IOException {
        lab.heal();
        return "all cables are connected, and no frames are dropped or delayed";
    }

    private String slow(LabMachine machine, String arguments) throws IOException {
        Matcher delay = DELAY.matcher(arguments);
        Check.argument(
                delay.matches(), "'%s' is not a delay; write 100ms or 2s".formatted(arguments));
        long count = Long.parseLong(delay.group(1));
        Duration each =
                delay.group(2).equals("s") ? Duration.ofSeconds(count) : Duration.ofMillis(count);
        lab.slow(machine, each);
        return "each frame to %s and from it takes %d ms longer"
                .formatted(machine.name(), each.toMillis());
    }

    /** Handles {@code cut [--one-way] [--network NAME] MACHINE [MACHINE]}. */
    private String cut(List<String> request) throws IOException {
        List<String> arguments = new ArrayList<>(request);
        boolean oneWay = arguments.remove("--one-way");
        int option = arguments.indexOf("--network");
        String network = "";
        if (option >= 0) {
            arguments.remove(option);
            network = arguments.remove(option);
        }
        LabMachine one = lab.machine(arguments.getFirst());
        List<Integer> networks = network.isEmpty() ? one.networks() : List.of(lab.network(network));
        if (arguments.size() == 1) {
            if (network.isEmpty()) {
                lab.isolate(one);
            } else {
                lab.unplug(one, networks.getFirst());
            }
            return one.name() + " is cut off" + on(network);
        }
        LabMachine other = lab.machine(arguments.get(1));
        for (int each : networks) {
            lab.dropFrames(one, other, each);
            if (!oneWay) {
                lab.dropFrames(other, one, each);
            }
        }
        return (oneWay
                                ? "what %s sends to %s is lost"
                                : "%s and %s do not reach each other any more")
                        .formatted(one.name(), other.name())
                + on(network);
    }

    private static String on(String network) {
        return network.isEmpty() ? "" : " on '" + network + "'";
    }

    /** Returns the command that runs a program on a machine from the user's own terminal. */
    private List<String> enterCommand(List<String> request) throws IOException {
        LabMachine machine = lab.machine(request.getFirst());
        if (!machine.isOn()) {
            throw new IOException(machine.name() + " is off");
        }
        List<String> command = new ArrayList<>(machine.enterCommand(mode.entryOptions()));
        command.addAll(machine.adaptArguments(request.subList(1, request.size())));
        return command;
    }

    /** Returns the log files of one service, or of all services of a machine. */
    private List<String> logs(String target) {
        int slash = target.indexOf('/');
        LabMachine machine = lab.machine(slash < 0 ? target : target.substring(0, slash));
        List<LabService> services =
                slash < 0
                        ? machine.services().all()
                        : List.of(machine.services().named(afterSlash(target)));
        return services.stream().map(each -> each.logFile().toString()).toList();
    }
}
