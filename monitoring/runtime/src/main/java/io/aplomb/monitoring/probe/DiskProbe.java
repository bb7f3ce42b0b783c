package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import io.aplomb.monitoring.probe.Probe.Result;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Free disk space monitor: {@code freespace.monitor path:minimum[:inodes] ... ;;}. The minimum is
 * in kilobytes, in larger units with {@code M}, {@code G} or {@code T}, or a percentage with {@code
 * %}. A path that is not a mount point fails.
 *
 * @param path the mount point
 * @param share whether the minimum is a percentage
 */
record DiskProbe(String path, double minFree, boolean share, double inodes, boolean inodeShare) {

    private static final Pattern FORM =
            Pattern.compile("(/[^:]*):(\\d+(?:\\.\\d+)?)([MGTmgt%]?)(?::(\\d+(?:\\.\\d+)?)(%?))?");
    private static final Path MOUNTS = Path.of("/proc/mounts");
    private static final double KILO = 1024;
    private static final double PERCENT = 100;

    /** Mon's default for the minimum percentage of free inodes. */
    private static final double DEFAULT_FREE_INODES_PERCENT = 10;

    static Probe of(List<String> arguments) throws InvalidArgumentsException {
        List<DiskProbe> disks = new ArrayList<>();
        for (String argument : ProbeArguments.of(arguments, Set.of(), Set.of()).positional()) {
            Matcher matcher = FORM.matcher(argument);
            if (!matcher.matches()) {
                throw new InvalidArgumentsException(
                        "'%s' is not understood: write PATH:FREE, as in /var:10%% or /srv:5G"
                                .formatted(argument));
            }
            disks.add(of(matcher));
        }
        if (disks.isEmpty()) {
            throw new InvalidArgumentsException(
                    "specify a mount point and its minimum free space, as in /var:10%");
        }
        return _ -> {
            List<String> problems = new ArrayList<>();
            disks.forEach(disk -> disk.check(problems));
            return problems.isEmpty()
                    ? Result.success("")
                    : Result.failure(String.join(", ", problems) + "\n");
        };
    }

    private static DiskProbe of(Matcher matcher) {
        double unit =
                switch (matcher.group(3).toUpperCase(Locale.ROOT)) {
                    case "M" -> KILO * KILO;
                    case "G" -> KILO * KILO * KILO;
                    case "T" -> KILO * KILO * KILO * KILO;
                    case "%" -> 1;
                    default -> KILO;
                };
        String inodes = matcher.group(4);
        return new DiskProbe(
                matcher.group(1),
                Double.parseDouble(matcher.group(2)) * unit,
                matcher.group(3).equals("%"),
                inodes == null ? DEFAULT_FREE_INODES_PERCENT : Double.parseDouble(inodes),
                inodes == null || matcher.group(5).equals("%"));
    }

    private void check(List<String> problems) {
        try {
            boolean mounted =
                    Files.readAllLines(MOUNTS, StandardCharsets.UTF_8).stream()
                            .anyMatch(line -> line.split(" ", -1)[1].equals(path));
            if (!mounted) {
                problems.add(path + " is not a mount point");
                return;
            }
            FileStore store = Files.getFileStore(Path.of(path));
            double free = store.getUsableSpace();
            double wanted = share ? minFree * store.getTotalSpace() / PERCENT : minFree;
            if (free < wanted) {
                problems.add(
                        String.format(
                                Locale.ROOT, "%.1fGB free on %s", free / KILO / KILO / KILO, path));
            }
            double[] files = inodeCounts();
            if (files[0] > 0 && files[1] < (inodeShare ? inodes * files[0] / PERCENT : inodes)) {
                problems.add(String.format(Locale.ROOT, "%.0f inodes free on %s", files[1], path));
            }
        } catch (IOException failure) {
            problems.add("%s: %s".formatted(path, failure.getMessage()));
        }
    }

    /** Returns the total and free inode counts from stat(1), since the JDK does not expose them. */
    private double[] inodeCounts() throws IOException {
        Process stat = new ProcessBuilder("stat", "-f", "-c", "%c %d", path).start();
        String output;
        try (var out = stat.getInputStream()) {
            output = new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
        String[] numbers = output.split(" ", -1);
        return numbers.length == 2
                ? new double[] {Double.parseDouble(numbers[0]), Double.parseDouble(numbers[1])}
                : new double[] {0, 0};
    }
}
