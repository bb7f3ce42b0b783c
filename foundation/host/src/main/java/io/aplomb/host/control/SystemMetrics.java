package io.aplomb.host.control;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A machine's load and memory.
 *
 * @param load the one-minute load average
 * @param memoryFreeBytes memory available without swapping
 */
record SystemMetrics(double load, long memoryBytes, long memoryFreeBytes) {

    private static final Path LOAD = Path.of("/proc/loadavg");
    private static final Path MEMORY = Path.of("/proc/meminfo");
    private static final long BYTES_PER_KB = 1024;

    /** Reads the metrics of this machine. */
    static SystemMetrics read() throws IOException {
        return of(Files.readString(LOAD), Files.readAllLines(MEMORY));
    }

    /** Parses /proc/loadavg and /proc/meminfo (proc(5)). Missing values are 0. */
    static SystemMetrics of(String load, List<String> memory) {
        String first = load.strip().split(" ", 2)[0];
        return new SystemMetrics(
                first.isEmpty() ? 0 : Double.parseDouble(first),
                bytes(memory, "MemTotal:"),
                bytes(memory, "MemAvailable:"));
    }

    private static long bytes(List<String> memory, String name) {
        return memory.stream()
                .filter(line -> line.startsWith(name))
                .map(line -> line.replaceAll("[^0-9]", ""))
                .mapToLong(number -> Long.parseLong(number) * BYTES_PER_KB)
                .findFirst()
                .orElse(0);
    }
}
