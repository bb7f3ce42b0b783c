package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.Probe.Answer;
import io.aplomb.monitoring.probe.Probe.WordsException;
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

/** Free disk space monitor: {@code freespace.monitor path:minimum[:inodes] ... ;;}. The minimum is in kilobytes, in larger units with {@code M}, {@code G} or {@code T}, or a percentage with {@code %}. A path that is not a mount point fails. @param path the mount point @param share whether the minimum is a percentage */
record DiskProbe(String path, double least, boolean share, double inodes, boolean inodeShare) {

    private static final Pattern FORM =
            Pattern.compile("(/[^:]*):(\\d+(?:\\.\\d+)?)([MGTmgt%]?)(?::(\\d+(?:\\.\\d+)?)(%?))?");
    private static final Path MOUNTS = Path.of("/proc/mounts");
    private static final double KILO = 1024;
    private static final double PERCENT = 100;

    /** Mon's default for the minimum percentage of free inodes. */
    private static final double USUAL_INODES = 10;

    static Probe of(List<String> words) throws WordsException {
        List<DiskProbe> disks = new ArrayList<>();
        for (String word : Words.of(words, Set.of(), Set.of()).others()) {
            Matcher matcher = FORM.matcher(word);
            if (!matcher.matches()) {
                throw new WordsException(
                        "'%s' is not understood: write PATH:FREE, as in /var:10%% or /srv:5G"
                                .formatted(word));
            }
            disks.add(of(matcher));
        }
        if (disks.isEmpty()) {
            throw new WordsException("specify a mount point and its minimum free space, as in /var:10%");
        }
        return _ -> {
            List<String> bad = new ArrayList<>();
            disks.forEach(disk -> disk.look(bad));
            return bad.isEmpty() ? Answer.good("") : Answer.bad(String.join(", ", bad) + "\n");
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
                inodes == null ? USUAL_INODES : Double.parseDouble(inodes),
                inodes == null || matcher.group(5).equals("%"));
    }

    private void look(List<String> bad) {
        try {
            boolean mounted =
                    Files.readAllLines(MOUNTS, StandardCharsets.UTF_8).stream()
                            .anyMatch(line -> line.split(" ", -1)[1].equals(path));
            if (!mounted) {
                bad.add(path + " is not a mount point");
                return;
            }
            FileStore store = Files.getFileStore(Path.of(path));
            double free = store.getUsableSpace();
            double wanted = share ? least * store.getTotalSpace() / PERCENT : least;
            if (free < wanted) {
                bad.add(
                        String.format(
                                Locale.ROOT, "%.1fGB free on %s", free / KILO / KILO / KILO, path));
            }
            double[] files = files();
            if (files[0] > 0 && files[1] < (inodeShare ? inodes * files[0] / PERCENT : inodes)) {
                bad.add(String.format(Locale.ROOT, "%.0f inodes free on %s", files[1], path));
            }
        } catch (IOException failure) {
            bad.add("%s: %s".formatted(path, failure.getMessage()));
        }
    }

    /** Returns the total and free inode counts from stat(1), since the JDK does not expose them. */
    private double[] files() throws IOException {
        Process stat = new ProcessBuilder("stat", "-f", "-c", "%c %d", path).start();
        String said;
        try (var out = stat.getInputStream()) {
            said = new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
        String[] numbers = said.split(" ", -1);
        return numbers.length == 2
                ? new double[] {Double.parseDouble(numbers[0]), Double.parseDouble(numbers[1])}
                : new double[] {0, 0};
    }
}
