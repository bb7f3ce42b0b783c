package io.aplomb.platform.history;

import io.aplomb.cluster.agent.Mounts;
import io.aplomb.platform.operations.DiskMeasurements;
import io.aplomb.platform.usage.Metric;
import io.aplomb.platform.usage.Overload;
import io.aplomb.platform.usage.Part;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** The load of the whole machine, from the kernel's counters (proc(5)). Not thread-safe. */
final class MachineMeter {
    private static final Pattern SPACES = Pattern.compile("[\\s:]+");

    /** The columns of the first line of /proc/stat. The later ones repeat the time of guests. */
    private static final int IDLE = 4;

    private static final int WAITING = 5;
    private static final int LAST_TIME = 8;

    /** The columns of /proc/net/dev. */
    private static final Map<Metric, Integer> TRAFFIC = Map.of(Metric.RECEIVED, 1, Metric.SENT, 9);

    /** The PID namespace of a machine that is no container (PROC_PID_INIT_INO). */
    private static final Path FIRST_NAMESPACE = Path.of("pid:[4026531836]");

    private final Path proc;
    private final Overload overload = new Overload();
    private final Growth growth = new Growth();
    private int processors = 1;

    MachineMeter(Path proc) {
        this.proc = proc;
    }

    /** Returns the present values, and the totals since the previous call. */
    Map<Metric, Double> measure(long elapsedMs) throws IOException {
        Map<Metric, Double> values = new EnumMap<>(Metric.class);
        measureProcessors(elapsedMs, values);
        Map<String, Long> memory =
                numbers("meminfo", Set.of("MemTotal", "MemAvailable", "SwapTotal", "SwapFree"));
        double total = (double) memory.getOrDefault("MemTotal", 1L);
        values.put(Metric.MEMORY_USED, 100 * (1 - memory.getOrDefault("MemAvailable", 0L) / total));
        values.put(
                Metric.SWAP,
                1024.0
                        * (memory.getOrDefault("SwapTotal", 0L)
                                - memory.getOrDefault("SwapFree", 0L)));
        growth.of("kills", numbers("vmstat", Set.of("oom_kill")).getOrDefault("oom_kill", 0L))
                .ifPresent(kills -> values.put(Metric.MEMORY_KILLS, (double) kills));
        measureNetwork(values);
        growth.next();
        return values;
    }

    /**
     * Returns the warning of a lasting overload. In a container, the load is that of the host, so
     * there is none.
     */
    Optional<String> overload(long nowMs) throws IOException {
        if (!Files.readSymbolicLink(proc.resolve("self/ns/pid")).equals(FIRST_NAMESPACE)) {
            return Optional.empty();
        }
        double load =
                Double.parseDouble(SPACES.split(Files.readString(proc.resolve("loadavg")))[1]);
        return overload.update(load, processors, nowMs);
    }

    private void measureProcessors(long elapsedMs, Map<Metric, Double> values) throws IOException {
        List<String> lines = Files.readAllLines(proc.resolve("stat"));
        processors = (int) lines.stream().skip(1).filter(line -> line.startsWith("cpu")).count();
        String[] ticks = SPACES.split(lines.getFirst());
        long[] grown = new long[LAST_TIME + 1];
        for (int column = 1; column <= LAST_TIME; column++) {
            grown[column] = growth.of("cpu " + column, Long.parseLong(ticks[column])).orElse(0);
        }
        long all = LongStream.of(grown).sum();
        if (all > 0) {
            double percentSeconds = elapsedMs / 10.0 / all;
            values.put(Metric.PROCESSOR, percentSeconds * (all - grown[IDLE] - grown[WAITING]));
            values.put(Metric.DISK_WAIT, percentSeconds * grown[WAITING]);
        }
    }

    /** A packet can pass a tunnel, a bond and a card, so the busiest interface stands for all. */
    private void measureNetwork(Map<Metric, Double> values) throws IOException {
        for (String line :
                Files.readAllLines(proc.resolve("net/dev"), StandardCharsets.ISO_8859_1)) {
            String[] fields = SPACES.split(line.strip());
            if (line.contains(":") && !fields[0].equals("lo")) {
                TRAFFIC.forEach((metric, column) ->
                        growth.of(metric + " " + fields[0], Long.parseUnsignedLong(fields[column]))
                                .ifPresent(
                                        bytes -> values.merge(metric, (double) bytes, Math::max)));
            }
        }
    }

    private Map<String, Long> numbers(String file, Set<String> names) throws IOException {
        Map<String, Long> numbers = new HashMap<>();
        for (String line : Files.readAllLines(proc.resolve(file))) {
            if (names.stream().anyMatch(line::startsWith)) {
                String[] fields = SPACES.split(line);
                numbers.put(fields[0], Long.parseLong(fields[1]));
            }
        }
        return numbers;
    }

    /** Returns the used percentage of each local file system, as df(1) computes it. */
    static Map<Part, Double> disks() throws IOException {
        Map<Part, Double> used = new HashMap<>();
        for (String point : DiskMeasurements.points(Mounts.read().all())) {
            File disk = new File(point);
            long usedBytes = disk.getTotalSpace() - disk.getFreeSpace();
            if (usedBytes > 0) {
                used.put(
                        new Part(Part.Kind.DISK, point),
                        100.0 * usedBytes / (usedBytes + disk.getUsableSpace()));
            }
        }
        return used;
    }
}
