package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.syntax.Statement;
import io.aplomb.base.config.InvalidLineException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Thread numbering defined by {@code thread-groups} and {@code thread-group}, for use by {@code
 * thread} and {@code cpu-map} (manual 3.1). Event loops share nothing, so groups have no other
 * effect.
 */
final class ThreadGroups {
    private static final int MAX_GROUPS = 64;
    private static final List<String> READ_FIRST =
            List.of("nbthread", "thread-groups", "thread-group");

    private final Map<Integer, List<Integer>> assigned = new HashMap<>();
    private int count = 1;

    /**
     * Returns the sort key of a {@code global} line, so that lines that number threads precede
     * their uses.
     */
    static int readingOrder(Statement statement) {
        int rank = READ_FIRST.indexOf(statement.keyword().text());
        return rank < 0 ? READ_FIRST.size() : rank;
    }

    static void register(Registry<GlobalDraft> registry) {
        registry.on(
                "thread-groups",
                (line, global) -> global.kernel.groups.divide(line, global.threads));
        registry.on("thread-group", (line, global) -> global.kernel.groups.assign(line));
    }

    private void divide(Line line, int threads) throws InvalidLineException {
        count =
                line.integer(
                        "a number of groups",
                        1,
                        threads == 0 ? MAX_GROUPS : Math.min(threads, MAX_GROUPS));
    }

    private void assign(Line line) throws InvalidLineException {
        int group = line.integer("the number of a group", 1, count);
        assigned.remove(group);
        Set<Integer> members = new TreeSet<>();
        do {
            members.addAll(ThreadSets.absolute(line));
            if (members.stream().anyMatch(this::isAssigned)) {
                throw line.error(line.last(), "a thread can be in one group only");
            }
        } while (line.hasNext());
        assigned.put(group, List.copyOf(members));
    }

    int count() {
        return count;
    }

    private boolean isAssigned(int thread) {
        return assigned.values().stream().anyMatch(members -> members.contains(thread));
    }

    /**
     * Maps group-relative thread numbers to process-wide ones, omitting those that the group lacks.
     *
     * @param threads {@code nbthread}, or 0 for automatic
     */
    List<Integer> resolve(int group, List<Integer> relative, int threads) {
        if (count == 1) {
            return group == 1 ? relative : List.of();
        }
        List<Integer> members = assigned.getOrDefault(group, share(group, threads));
        return relative.stream()
                .filter(each -> each <= members.size())
                .map(each -> members.get(each - 1))
                .toList();
    }

    /**
     * Returns a group's share of the unassigned threads, which are divided evenly among the groups
     * without an explicit assignment.
     */
    private List<Integer> share(int group, int threads) {
        List<Integer> open =
                IntStream.rangeClosed(1, count)
                        .filter(each -> !assigned.containsKey(each))
                        .boxed()
                        .toList();
        List<Integer> free =
                IntStream.rangeClosed(1, threads)
                        .filter(each -> !isAssigned(each))
                        .boxed()
                        .toList();
        int at = open.indexOf(group);
        return at < 0
                ? List.of()
                : free.subList(
                        at * free.size() / open.size(), (at + 1) * free.size() / open.size());
    }
}
