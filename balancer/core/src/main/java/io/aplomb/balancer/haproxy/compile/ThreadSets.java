package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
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
    static List<Integer> ofBind(Line line, GlobalDraft global) throws Refusal {
        Word word = line.take("threads such as 1-4");
        String[] parts = word.text().split("/", 2);
        List<Integer> threads = threads(line, word, parts[parts.length - 1]);
        List<Integer> chosen =
                parts.length == 1 ? threads : inGroups(line, word, parts[0], threads, global);
        return threads.size() == MAX_THREAD && chosen.equals(threads) ? List.of() : chosen;
    }

    /** Parses the older form {@code process PROCESSES[/THREADS]}. Returns an empty list for all threads. */
    static List<Integer> ofProcess(Line line) throws Refusal {
        Word word = line.take("threads such as 1/1-4");
        String[] parts = word.text().split("/", 2);
        if (!threads(line, word, parts[0]).contains(1)) {
            line.warning(
                    word,
                    "'%s' has no effect: there is one process".formatted(word.text()),
                    "write: thread THREADS");
            return List.of();
        }
        List<Integer> threads = threads(line, word, parts.length == 1 ? "all" : parts[1]);
        return threads.size() < MAX_THREAD ? threads : List.of();
    }

    /** Parses a range of process-wide thread numbers. */
    static List<Integer> absolute(Line line) throws Refusal {
        Word word = line.take("threads such as 1-4");
        return ranges(line, word, word.text(), 1, GlobalDirectives.MAX_THREADS);
    }

    /** Parses {@code cpu-map [auto:]GROUP[/THREADS] CPUS...}. */
    static void cpuMap(Line line, GlobalDraft global) throws Refusal {
        Word word = line.take("threads such as 1/1-4");
        boolean auto = word.text().startsWith(AUTO);
        String[] parts = word.text().substring(auto ? AUTO.length() : 0).split("/", 2);
        List<Integer> threads = threads(line, word, parts.length == 1 ? "all" : parts[1]);
        TreeSet<Integer> cpus = new TreeSet<>();
        do {
            Word set = line.take("processors such as 0-3");
            cpus.addAll(ranges(line, set, set.text(), 0, MAX_CPU));
        } while (line.hasNext());
        boolean oneEach = auto && parts.length == 2;
        if (oneEach && cpus.size() != threads.size()) {
            throw line.error(
                    word,
                    "%d threads for %d processors".formatted(threads.size(), cpus.size()),
                    "with auto: name as many of each");
        }
        List<Integer> chosen = inGroups(line, word, parts[0], threads, global);
        List<Integer> inTurn = List.copyOf(cpus);
        for (int i = 0; i < chosen.size(); i++) {
            global.kernel.cpuMap.put(
                    chosen.get(i),
                    oneEach ? Set.of(inTurn.get(i % inTurn.size())) : Set.copyOf(cpus));
        }
    }

    private static List<Integer> inGroups(
            Line line, Word word, String groups, List<Integer> relative, GlobalDraft global)
            throws Refusal {
        List<Integer> found = new ArrayList<>();
        for (int group : threads(line, word, groups)) {
            found.addAll(global.kernel.groups.resolve(group, relative, global.threads));
        }
        if (found.isEmpty()) {
            line.warning(
                    word,
                    "'%s' has no effect: no group has such threads".formatted(word.text()),
                    "write 1/THREADS, or both nbthread and thread-groups");
        }
        return found;
    }

    private static List<Integer> threads(Line line, Word word, String text) throws Refusal {
        return switch (text) {
            case "all" -> every(1, 1);
            case "odd" -> every(1, 2);
            case "even" -> every(2, 2);
            default -> ranges(line, word, text, 1, MAX_THREAD);
        };
    }

    private static List<Integer> every(int first, int step) {
        return IntStream.iterate(first, n -> n <= MAX_THREAD, n -> n + step).boxed().toList();
    }

    /** Parses comma-separated {@code N}, {@code N-M} and {@code N-} items into an ascending list. */
    private static List<Integer> ranges(Line line, Word word, String text, int least, int most)
            throws Refusal {
        Set<Integer> numbers = new TreeSet<>();
        for (String range : text.split(",", -1)) {
            String[] ends = range.split("-", 2);
            int from = Numbers.integer(ends[0], least, most);
            int to =
                    range.endsWith("-")
                            ? most
                            : Numbers.integer(ends[ends.length - 1], least, most);
            if (from == Numbers.NONE || to == Numbers.NONE) {
                throw line.error(
                        word,
                        "'%s' is not a number or range within %d-%d".formatted(range, least, most));
            }
            IntStream.rangeClosed(Math.min(from, to), Math.max(from, to)).forEach(numbers::add);
        }
        return List.copyOf(numbers);
    }
}
