package io.aplomb.host.control;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * How busy a machine is.
 *
 * @param load processes that run or wait for a processor, mean of the last minute
 * @param memoryFreeBytes that programs may have without swapping
 */
record SystemFigures(double load, long memoryBytes, long memoryFreeBytes) {

    private static final Path LOAD = Path.of("/proc/loadavg");
    private static final Path MEMORY = Path.of("/proc/meminfo");
    private static final long BYTES_PER_KB = 1024;

    /** Those of this machine. */
    static SystemFigures read() throws IOException {
        return of(Files.readString(LOAD), Files.readAllLines(MEMORY));
    }

    /** From what the kernel tells (proc(5)); what it does not tell is 0. */
    static SystemFigures of(String load, List<String> memory) {
        String first = load.strip().split(" ", 2)[0];
        return new SystemFigures(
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
