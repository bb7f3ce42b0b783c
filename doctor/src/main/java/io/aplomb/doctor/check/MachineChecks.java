package io.aplomb.doctor.check;

import io.aplomb.doctor.facts.Clock;
import io.aplomb.doctor.facts.Disk;
import io.aplomb.doctor.facts.Memory;
import io.aplomb.doctor.facts.Program;
import io.aplomb.doctor.facts.Program.Part;
import io.aplomb.doctor.facts.Surroundings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** What a machine must have whatever it serves. */
public final class MachineChecks {
    private static final long MIB = 1L << 20;

    /** The logs of some hours; below it databases and logs stop. */
    private static final long FULL_BYTES = 64 * MIB;

    /** Time enough to do something about it. */
    private static final long LOW_BYTES = 1024 * MIB;

    private static final int LOW_PERCENT = 5;

    /** The replicated store writes before it answers; a node that is slower delays all. */
    private static final double SLOW_WRITE_MS = 50;

    private static final int LOW_MEMORY_PERCENT = 5;

    /** Some pages that nobody needs are no harm. */
    private static final long SWAPPED_BYTES = 32 * MIB;

    /** Agents, scripts and checks are processes, and threads count as such. */
    private static final long FEW_PROCESSES = 1024;

    /** Which part of Aplomb does the same as another product. */
    private static final Map<String, Part> RIVALS =
            Map.of(
                    "keepalived", Part.VRRP,
                    "corosync", Part.DAEMON,
                    "pacemakerd", Part.DAEMON,
                    "heartbeat", Part.DAEMON);

    /** Units that are named otherwise than their programs. */
    private static final Map<String, String> UNITS = Map.of("pacemakerd", "pacemaker");

    private MachineChecks() {}

    /** Whether time is right, and stays so. */
    public static List<Found> clock(Clock clock) {
        if (clock.synchronised()) {
            return List.of();
        }
        return List.of(
                Found.of(
                        Problem.CLOCK_UNSYNCHRONISED,
                        "keepers",
                        clock.keepers().isEmpty() ? "-" : String.join(", ", clock.keepers())));
    }

    /** Whether there is memory, and what must answer at once is in it. */
    public static List<Found> memory(Memory memory, List<Program> programs) {
        List<Found> found = new ArrayList<>();
        if (memory.availableBytes() * 100 < memory.sizeBytes() * LOW_MEMORY_PERCENT) {
            found.add(
                    Found.of(
                            Problem.MEMORY_LOW,
                            "free",
                            size(memory.availableBytes()),
                            "size",
                            size(memory.sizeBytes())));
        }
        for (Program program : programs) {
            if (program.part().own() && program.swappedBytes() > SWAPPED_BYTES) {
                found.add(
                        Found.of(
                                Problem.SWAPPED,
                                "program",
                                named(program),
                                "swapped",
                                size(program.swappedBytes())));
            }
        }
        return found;
    }

    /** Whether what must be written down can be, and quickly. */
    public static List<Found> disks(List<Disk> disks) {
        List<Found> found = new ArrayList<>();
        for (Disk disk : disks) {
            if (disk.readOnly()) {
                found.add(Found.of(Problem.DISK_READ_ONLY, "folder", disk.path()));
            } else if (disk.freeBytes() < FULL_BYTES) {
                found.add(space(Problem.DISK_FULL, disk));
            } else if (disk.freeBytes() < LOW_BYTES
                    && disk.freeBytes() * 100 < disk.sizeBytes() * LOW_PERCENT) {
                found.add(space(Problem.DISK_LOW, disk));
            }
            if (disk.writeMs() > SLOW_WRITE_MS) {
                found.add(
                        Found.of(
                                Problem.DISK_SLOW,
                                "folder",
                                disk.path(),
                                "time",
                                Math.round(disk.writeMs()) + " ms"));
            }
        }
        return found;
    }

    private static Found space(Problem problem, Disk disk) {
        return Found.of(
                problem,
                "folder",
                disk.path(),
                "free",
                size(disk.freeBytes()),
                "size",
                size(disk.sizeBytes()));
    }

    /** Whether programs may start others. */
    public static List<Found> processes(List<Program> programs) {
        return programs.stream()
                .filter(each -> each.part().own() && each.processes() < FEW_PROCESSES)
                .map(
                        each ->
                                Found.of(
                                        Problem.PROCESS_LIMIT,
                                        "program",
                                        named(each),
                                        "limit",
                                        each.processes()))
                .toList();
    }

    /** Whether others do, or will do, what Aplomb does here. */
    public static List<Found> surroundings(Surroundings around, List<Program> programs) {
        List<Found> found = new ArrayList<>();
        Set<Part> parts = Set.copyOf(programs.stream().map(Program::part).toList());
        for (Program program : programs) {
            Part part = RIVALS.get(program.name());
            if (program.part() == Part.FOREIGN && part != null && parts.contains(part)) {
                found.add(
                        Found.of(
                                Problem.RIVAL_RUNS,
                                "program",
                                program.name(),
                                "unit",
                                UNITS.getOrDefault(program.name(), program.name()),
                                "part",
                                word(part)));
            }
        }
        for (String unit : around.startAtBoot()) {
            Part part =
                    switch (unit) {
                        case "haproxy" -> Part.PROXY;
                        case "keepalived" -> Part.VRRP;
                        default -> Part.DAEMON;
                    };
            if (parts.contains(part)
                    && found.stream().noneMatch(each -> unit.equals(each.values().get("unit")))) {
                found.add(Found.of(Problem.RIVAL_STARTS, "unit", unit, "part", word(part)));
            }
        }
        for (String off : around.protectionsOff()) {
            found.add(Found.of(Problem.PROTECTION_OFF, "protection", off));
        }
        return found;
    }

    private static String word(Part part) {
        return "aplomb " + part.name().toLowerCase(Locale.ROOT);
    }

    static String named(Program program) {
        return "%s (%d)"
                .formatted(
                        program.part() == Part.OTHER || program.part() == Part.FOREIGN
                                ? program.name()
                                : word(program.part()),
                        program.pid());
    }

    static String size(long bytes) {
        return bytes >= 10 * 1024 * MIB
                ? bytes / (1024 * MIB) + " GiB"
                : bytes >= 10 * MIB ? bytes / MIB + " MiB" : bytes / 1024 + " KiB";
    }
}
