package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Parsers for sets of threads and CPUs (manual 3.1 "cpu-map", 5.1 "thread"). */
final class ThreadSets {

    /** Maximum number of threads in a HAProxy thread group. */
    private static final int MAX_THREAD = 64;

    /** Highest CPU number in a {@code cpu_set_t}. */
    private static final int MAX_CPU = 1_023;

    private static final String AUTO = "auto:";

    private ThreadSets() {}

    /** Parses {@code thread [GROUP/]THREADS}. Returns an empty list for all threads. */
    static List<Integer> ofBind(Line line, GlobalDraft global) throws InvalidLineException {
        ConfigToken token = line.take("threads such as 1-4");
        String[] parts = token.text().split("/", 2);
        List<Integer> threads = threads(line, token, parts[parts.length - 1]);
        List<Integer> chosen =
                parts.length == 1 ? threads : inGroups(line, token, parts[0], threads, global);
        return threads.size() == MAX_THREAD && chosen.equals(threads) ? List.of() : chosen;
    }

    /**
     * Parses the older form {@code process PROCESSES[/THREADS]}. Returns an empty list for all
     * threads.
     */
    static List<Integer> ofProcess(Line line) throws InvalidLineException {
        ConfigToken token = line.take("threads such as 1/1-4");
        String[] parts = token.text().split("/", 2);
        if (!threads(line, token, parts[0]).contains(1)) {
            line.warning(
                    token,
                    "'%s' has no effect: there is one process".formatted(token.text()),
                    "write: thread THREADS");
            return List.of();
        }
        List<Integer> threads = threads(line, token, parts.length == 1 ? "all" : parts[1]);
        return threads.size() < MAX_THREAD ? threads : List.of();
    }

    /** Parses a range of process-wide thread numbers. */
    static List<Integer> absolute(Line line) throws InvalidLineException {
        ConfigToken token = line.take("threads such as 1-4");
        return ranges(line, token, token.text(), 1, GlobalDirectives.MAX_THREADS);
    }

    /** Parses {@code cpu-map [auto:]GROUP[/THREADS] CPUS...}. */
    static void cpuMap(Line line, GlobalDraft global) throws InvalidLineException {
        ConfigToken token = line.take("threads such as 1/1-4");
        boolean auto = token.text().startsWith(AUTO);
        String[] parts = token.text().substring(auto ? AUTO.length() : 0).split("/", 2);
        List<Integer> threads = threads(line, token, parts.length == 1 ? "all" : parts[1]);
        TreeSet<Integer> cpus = new TreeSet<>();
        do {
            ConfigToken set = line.take("processors such as 0-3");
            cpus.addAll(ranges(line, set, set.text(), 0, MAX_CPU));
        } while (line.hasNext());
        boolean oneEach = auto && parts.length == 2;
        if (oneEach && cpus.size() != threads.size()) {
            throw line.error(
                    token,
                    "%d threads for %d processors".formatted(threads.size(), cpus.size()),
                    "with auto: name as many of each");
        }
        List<Integer> chosen = inGroups(line, token, parts[0], threads, global);
        List<Integer> inTurn = List.copyOf(cpus);
        for (int i = 0; i < chosen.size(); i++) {
            global.kernel.cpuMap.put(
                    chosen.get(i),
                    oneEach ? Set.of(inTurn.get(i % inTurn.size())) : Set.copyOf(cpus));
        }
    }

    private static List<Integer> inGroups(
            Line line, ConfigToken token, String groups, List<Integer> relative, GlobalDraft global)
            throws InvalidLineException {
        List<Integer> found = new ArrayList<>();
        for (int group : threads(line, token, groups)) {
            found.addAll(global.kernel.groups.resolve(group, relative, global.threads));
        }
        if (found.isEmpty()) {
            line.warning(
                    token,
                    "'%s' has no effect: no group has such threads".formatted(token.text()),
                    "write 1/THREADS, or both nbthread and thread-groups");
        }
        return found;
    }

    private static List<Integer> threads(Line line, ConfigToken token, String text)
            throws InvalidLineException {
        return switch (text) {
            case "all" -> every(1, 1);
            case "odd" -> every(1, 2);
            case "even" -> every(2, 2);
            default -> ranges(line, token, text, 1, MAX_THREAD);
        };
    }

    private static List<Integer> every(int first, int step) {
        return IntStream.iterate(first, n -> n <= MAX_THREAD, n -> n + step).boxed().toList();
    }

    /**
     * Parses comma-separated {@code N}, {@code N-M} and {@code N-} items into an ascending list.
     */
    private static List<Integer> ranges(Line line, ConfigToken token, String text, int min, int max)
            throws InvalidLineException {
        Set<Integer> numbers = new TreeSet<>();
        for (String range : text.split(",", -1)) {
            String[] ends = range.split("-", 2);
            int from = BoundedIntegers.integer(ends[0], min, max);
            int to =
                    range.endsWith("-")
                            ? max
                            : BoundedIntegers.integer(ends[ends.length - 1], min, max);
            if (from == BoundedIntegers.NONE || to == BoundedIntegers.NONE) {
                throw line.error(
                        token,
                        "'%s' is not a number or range within %d-%d".formatted(range, min, max));
            }
            IntStream.rangeClosed(Math.min(from, to), Math.max(from, to)).forEach(numbers::add);
        }
        return List.copyOf(numbers);
    }
}
