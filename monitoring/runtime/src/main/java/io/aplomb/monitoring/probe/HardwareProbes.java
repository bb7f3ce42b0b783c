package io.aplomb.monitoring.probe;

import io.aplomb.host.process.ProcessRunner;
import io.aplomb.monitoring.hardware.Bonds;
import io.aplomb.monitoring.hardware.DeviceHealth;
import io.aplomb.monitoring.hardware.DeviceHealth.Level;
import io.aplomb.monitoring.hardware.Multipath;
import io.aplomb.monitoring.hardware.SensorChip;
import io.aplomb.monitoring.hardware.SoftwareRaid;
import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import io.aplomb.monitoring.probe.Probe.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Monitors of the local machine's hardware. Each takes the names of the devices to check, by
 * default all, and {@code -x name} to leave one out. The exit status is that of the worst device's
 * {@link Level}.
 */
final class HardwareProbes {
    private static final int DEFAULT_MEMBERS = 2;

    /** Long enough for a disk to spin up. */
    private static final long PROGRAM_TIMEOUT_S = 60;

    private static final int MAX_OUTPUT_BYTES = 1024 * 1024;

    private HardwareProbes() {}

    @FunctionalInterface
    private interface Devices {
        List<DeviceHealth> read() throws IOException, InterruptedException;
    }

    /** Creates {@code softraid.monitor}. */
    static Probe raid(List<String> arguments) throws InvalidArgumentsException {
        return probe(
                ProbeArguments.of(arguments, Set.of("x"), Set.of()),
                () -> SoftwareRaid.parse(MachineProbes.read(Path.of("/proc/mdstat"))));
    }

    /** Creates {@code bond.monitor [-n links]}. */
    static Probe bonds(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options = ProbeArguments.of(arguments, Set.of("x", "n"), Set.of());
        int links = options.number("n", DEFAULT_MEMBERS);
        return probe(
                options,
                () ->
                        MachineProbes.glob(Path.of("/proc/net/bonding"), "*").stream()
                                .map(it -> Bonds.parse(name(it), MachineProbes.read(it), links))
                                .toList());
    }

    /** Creates {@code multipath.monitor [-n paths]}. */
    static Probe multipath(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options = ProbeArguments.of(arguments, Set.of("x", "n"), Set.of());
        int paths = options.number("n", DEFAULT_MEMBERS);
        return probe(
                options,
                () -> Multipath.parse(run("dmsetup", "status", "--target", "multipath"), paths));
    }

    /** Creates {@code smart.monitor}. */
    static Probe smart(List<String> arguments) throws InvalidArgumentsException {
        return probe(
                ProbeArguments.of(arguments, Set.of("x"), Set.of()),
                () -> {
                    List<DeviceHealth> disks = new ArrayList<>();
                    for (SmartReport.Disk disk :
                            SmartReport.disks(run("smartctl", "-j", "--scan"))) {
                        String report =
                                run("smartctl", "-j", "-H", "-A", "-d", disk.type(), disk.path());
                        disks.add(SmartReport.health(disk.name(), report));
                    }
                    return disks;
                });
    }

    /** Creates {@code sensors.monitor}. */
    static Probe sensors(List<String> arguments, Path chips) throws InvalidArgumentsException {
        return probe(
                ProbeArguments.of(arguments, Set.of("x"), Set.of()),
                () ->
                        MachineProbes.glob(chips, "hwmon*").stream()
                                .flatMap(chip -> chip(chip).sensors().stream())
                                .toList());
    }

    private static SensorChip chip(Path directory) {
        Map<String, String> attributes = new HashMap<>();
        for (Path file : MachineProbes.glob(directory, "*_*")) {
            String value =
                    SensorChip.ATTRIBUTE.matcher(name(file)).matches()
                            ? MachineProbes.read(file)
                            : "";
            if (!value.isEmpty()) {
                attributes.put(name(file), value);
            }
        }
        return new SensorChip(MachineProbes.read(directory.resolve("name")), attributes);
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    /** Returns a program's output. smartctl reports a failing disk with a non-zero status. */
    private static String run(String... command) throws IOException, InterruptedException {
        ProcessRunner.Result result =
                new ProcessRunner(List.of(command))
                        .capture(MAX_OUTPUT_BYTES)
                        .run(PROGRAM_TIMEOUT_S, TimeUnit.SECONDS);
        if (result.status() != 0 && result.output().isBlank()) {
            String reason = result.timedOut() ? "timed out" : result.errors().strip();
            throw new IOException(command[0] + ": " + reason);
        }
        return result.output();
    }

    private static Probe probe(ProbeArguments options, Devices devices) {
        return _ -> {
            try {
                List<DeviceHealth> selected = select(devices.read(), options);
                return selected.isEmpty()
                        ? Result.failure("no device found\n")
                        : result(
                                levels(selected).max(Comparator.naturalOrder()).orElseThrow(),
                                selected);
            } catch (IOException unreadable) {
                return Result.failure(unreadable.getMessage() + "\n");
            }
        };
    }

    /** A name that matches nothing may be misspelled, so it does not count as a failed device. */
    private static List<DeviceHealth> select(List<DeviceHealth> all, ProbeArguments options) {
        List<String> named = options.positional();
        Stream<DeviceHealth> missing =
                named.stream()
                        .filter(name -> all.stream().noneMatch(it -> it.name().equals(name)))
                        .map(name -> new DeviceHealth(name, Level.DEGRADED, "not found"));
        Stream<DeviceHealth> present =
                all.stream()
                        .filter(it -> named.isEmpty() || named.contains(it.name()))
                        .filter(it -> !options.all("x").contains(it.name()));
        return Stream.concat(present, missing).toList();
    }

    private static Stream<Level> levels(List<DeviceHealth> devices) {
        return devices.stream().map(DeviceHealth::level);
    }

    /** Returns a result whose summary lists the unhealthy devices, and whose detail lists all. */
    static Result result(Level level, List<DeviceHealth> devices) {
        String summary =
                devices.stream()
                        .filter(it -> it.level() != Level.HEALTHY)
                        .map(HardwareProbes::line)
                        .collect(Collectors.joining("; "));
        String detail = devices.stream().map(it -> line(it) + "\n").collect(Collectors.joining());
        return new Result(level.exitStatus(), summary + "\n" + detail);
    }

    private static String line(DeviceHealth device) {
        return device.name() + ": " + device.description();
    }
}
